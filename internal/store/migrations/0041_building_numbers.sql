-- +goose Up

-- Voters are numbered building by building, so two numbers find those of a building; the index that did cost a fifth of what freezing a
-- roll writes. Of a roll from before, they may be anywhere.
ALTER TABLE poll_sums ADD COLUMN first_no TEXT COLLATE "C" NOT NULL DEFAULT '';
ALTER TABLE poll_sums ADD COLUMN last_no TEXT COLLATE "C" NOT NULL DEFAULT '~';
DROP INDEX poll_voters_building;
