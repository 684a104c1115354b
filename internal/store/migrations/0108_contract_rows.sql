-- +goose Up

-- No row of a contract in the list of payments lies after this day. The default stands for "not known".
ALTER TABLE contracts ADD COLUMN rows_until TEXT COLLATE "C" NOT NULL DEFAULT '9999-12-31';
CREATE INDEX contracts_rows_until ON contracts (rows_until);

-- The head for which that day was computed. An earlier release changes the head alone.
ALTER TABLE contracts ADD COLUMN rows_head TEXT NOT NULL DEFAULT '';
CREATE INDEX contracts_without_rows_until ON contracts (id) WHERE rows_head <> head;
