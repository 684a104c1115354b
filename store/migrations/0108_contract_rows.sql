-- +goose Up

-- No row of a contract in the list of payments lies after this day. The default stands for "not known".
ALTER TABLE contracts ADD COLUMN rows_until TEXT COLLATE "C" NOT NULL DEFAULT '9999-12-31';
CREATE INDEX contracts_rows_until ON contracts (rows_until);
