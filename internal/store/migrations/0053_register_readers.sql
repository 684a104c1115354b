-- +goose Up

-- Who reads an entry: district, case, or roles between commas. Empty: an earlier release wrote it, and the next start fills it in.
ALTER TABLE register_entries ADD COLUMN readers TEXT COLLATE "C" NOT NULL DEFAULT '';
-- What it shares with the other entries of its row: its case, or the keyed digest of a document number. Empty: its name.
ALTER TABLE register_entries ADD COLUMN row_key TEXT COLLATE "C" NOT NULL DEFAULT '';
