-- What the ledger of a vote lacks although it was signed: an older copy of the data was opened. While a vote is held, no ballot is taken.

-- +goose Up
ALTER TABLE polls ADD COLUMN held BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE polls ADD COLUMN gaps BIGINT NOT NULL DEFAULT 0;

CREATE TABLE poll_gaps (
    poll    TEXT COLLATE "C" NOT NULL REFERENCES polls (number),
    n       BIGINT NOT NULL,
    size    BIGINT NOT NULL, -- leaves that were signed
    signed  BIGINT NOT NULL,
    leaves  BIGINT NOT NULL, -- leaves that are there
    note    TEXT COLLATE "C" NOT NULL,
    found   BIGINT NOT NULL,
    decided BIGINT NOT NULL, -- 0: nobody has yet
    by_user TEXT COLLATE "C" NOT NULL,
    by_name TEXT COLLATE "C" NOT NULL,
    reason  TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (poll, n),
    UNIQUE (poll, note)
);
