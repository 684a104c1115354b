-- +goose Up

-- What the witness of a count checks, as JSON: figures about the web ballots, and the voters whom he asks.
ALTER TABLE polls ADD COLUMN spot_check TEXT COLLATE "C" NOT NULL DEFAULT '';

-- The letters that were issued again. The new code is derived from nonce, ended is the digest of the code before it, and
-- leaves is the size of the ledger at that moment.
CREATE TABLE poll_reissues (
    poll    TEXT COLLATE "C" NOT NULL REFERENCES polls (number),
    n       BIGINT NOT NULL,
    voter   TEXT COLLATE "C" NOT NULL,
    nonce   TEXT COLLATE "C" NOT NULL,
    ended   BYTEA NOT NULL,
    leaves  BIGINT NOT NULL,
    by_user TEXT COLLATE "C" NOT NULL,
    by_name TEXT COLLATE "C" NOT NULL,
    at      BIGINT NOT NULL,
    PRIMARY KEY (poll, n)
);
CREATE INDEX poll_reissues_ended ON poll_reissues (ended);
