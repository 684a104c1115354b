-- +goose Up

-- The people whom the organiser of a vote has named to enter its paper ballots, as JSON.
ALTER TABLE polls ADD COLUMN enterers TEXT COLLATE "C" NOT NULL DEFAULT '';
