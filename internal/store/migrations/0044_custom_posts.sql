-- +goose Up

-- Posts that a district defines. An appointment to one is a row in posts for each of its duties.
CREATE TABLE custom_posts (
    id      TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    owner   TEXT COLLATE "C" NOT NULL,
    title   TEXT COLLATE "C" NOT NULL,
    duties  TEXT COLLATE "C" NOT NULL,
    version BIGINT NOT NULL
);
CREATE UNIQUE INDEX custom_posts_title ON custom_posts (owner, title);
ALTER TABLE posts ADD COLUMN custom TEXT COLLATE "C" NOT NULL DEFAULT '';

-- Filings and answers that an assistant has written for a colleague to submit.
CREATE TABLE preparations (
    id      TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    unit    TEXT COLLATE "C" NOT NULL,
    version BIGINT NOT NULL,
    at      BIGINT NOT NULL,
    state   TEXT COLLATE "C" NOT NULL,
    body    TEXT NOT NULL
);
CREATE INDEX preparations_unit ON preparations (unit, at);
