-- +goose Up

-- The subjects of rules across cases. A request that was checked against one version is stored only together with the next.
CREATE TABLE claims (
    subject TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    version BIGINT NOT NULL,
    command TEXT COLLATE "C" NOT NULL -- that made this version; empty: it was no command
);
