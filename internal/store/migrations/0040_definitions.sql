-- +goose Up

-- Procedures that districts write as data.
CREATE TABLE definitions (
    kind          TEXT COLLATE "C" PRIMARY KEY,
    district      TEXT COLLATE "C" NOT NULL,
    revision      BIGINT NOT NULL,
    draft         TEXT NOT NULL,
    version       BIGINT NOT NULL,
    retired       BOOLEAN NOT NULL,
    proposer      TEXT COLLATE "C" NOT NULL,
    proposer_name TEXT NOT NULL,
    declined      TEXT NOT NULL
);

-- What was published never changes: running cases name it by its digest.
CREATE TABLE definition_versions (
    kind      TEXT COLLATE "C" NOT NULL REFERENCES definitions (kind),
    version   BIGINT NOT NULL,
    body      TEXT NOT NULL,
    by_name   TEXT NOT NULL,
    confirmed TEXT NOT NULL,
    at        BIGINT NOT NULL,
    PRIMARY KEY (kind, version)
);

-- With which code a resident follows what he has filed, and which notice about his data he has read.
CREATE TABLE resident_codes (
    digest  TEXT COLLATE "C" PRIMARY KEY,
    command TEXT COLLATE "C" NOT NULL,
    notice  BIGINT NOT NULL
);
