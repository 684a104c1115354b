-- +goose Up

-- How many paper ballots the organiser has received and not entered yet, as JSON.
ALTER TABLE polls ADD COLUMN stated_paper TEXT COLLATE "C" NOT NULL DEFAULT '';

-- How many uncounted ballots decided against an extension.
ALTER TABLE polls ADD COLUMN weighed_paper BIGINT NOT NULL DEFAULT 0;
