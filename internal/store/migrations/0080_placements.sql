-- An appointment may name an office and a superior.

-- +goose Up
ALTER TABLE posts ADD COLUMN office TEXT COLLATE "C" NOT NULL DEFAULT '';
ALTER TABLE posts ADD COLUMN heads_office BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE posts ADD COLUMN superior TEXT COLLATE "C" NOT NULL DEFAULT '';
