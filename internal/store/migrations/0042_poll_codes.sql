-- +goose Up

-- Personal codes have a table of their own, which is written in the order of their digests. As an index of the voters, who come in another
-- order, they cost more than the voters' rows.
CREATE TABLE poll_codes (
    hash BYTEA NOT NULL PRIMARY KEY,
    poll TEXT COLLATE "C" NOT NULL,
    no   TEXT COLLATE "C" NOT NULL
) /* WITHOUT ROWID */;
INSERT INTO poll_codes (hash, poll, no) SELECT decode(code_hash, 'hex'), poll, no FROM poll_voters WHERE code_hash <> '' ORDER BY code_hash;
-- The column stays for the programs of schema 11, and is left empty.
DROP INDEX poll_voters_code;

-- What is sealed cannot be compressed.
/* PostgreSQL only */ ALTER TABLE roll_texts ALTER COLUMN body SET STORAGE EXTERNAL;
