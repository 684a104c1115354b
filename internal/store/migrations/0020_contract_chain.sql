-- +goose Up

-- Each entry of a contract carries the SHA-256 of the one before and of itself: whoever changes one is seen.
ALTER TABLE contract_entries ADD COLUMN chain TEXT COLLATE "C" NOT NULL DEFAULT '';

ALTER TABLE contracts ADD COLUMN head TEXT COLLATE "C" NOT NULL DEFAULT ''; -- that of the last entry
