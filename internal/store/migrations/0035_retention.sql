-- +goose Up

-- A part of a roll whose period is over: see personal.Part.
CREATE TABLE roll_erasures (
    roll      TEXT COLLATE "C" NOT NULL, -- number of the case
    part      TEXT COLLATE "C" NOT NULL,
    announced BIGINT NOT NULL,
    erased    BIGINT NOT NULL, -- 0: not yet
    PRIMARY KEY (roll, part)
);

-- Rolls that are kept beyond their periods.
CREATE TABLE roll_holds (
    roll    TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    by_name TEXT COLLATE "C" NOT NULL,
    why     TEXT COLLATE "C" NOT NULL,
    at      BIGINT NOT NULL
);

-- Contents of erased attachments that still lie where the files are.
CREATE TABLE erased_files (sha256 TEXT COLLATE "C" NOT NULL PRIMARY KEY);

ALTER TABLE polls ADD COLUMN anonymous BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE electorates ADD COLUMN anonymous BOOLEAN NOT NULL DEFAULT FALSE;
