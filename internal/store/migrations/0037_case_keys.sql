-- +goose Up

-- Which secret of the installation a case keeps for good: its codes are printed, and its checkpoints are out. Empty: the first there was.
ALTER TABLE filings ADD COLUMN key_id TEXT COLLATE "C" NOT NULL DEFAULT '';
