-- +goose Up

-- How many paper ballots the organiser has received and not entered yet, as JSON.
ALTER TABLE polls ADD COLUMN stated_paper TEXT COLLATE "C" NOT NULL DEFAULT '';
