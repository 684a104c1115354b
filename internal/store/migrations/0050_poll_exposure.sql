-- Of a poll: what exact area totals can reveal on its roll (see ballot.Exposure), and whether its organiser decided
-- after filing to withhold them.

-- +goose Up
ALTER TABLE polls ADD COLUMN exposure TEXT COLLATE "C" NOT NULL DEFAULT '';
ALTER TABLE polls ADD COLUMN withhold_areas BOOLEAN NOT NULL DEFAULT FALSE;
