-- Of a ballot in a sealed vote: the choice as everybody may have it, which nobody can open (see ballot.Commit).

-- +goose Up
ALTER TABLE poll_leaves ADD COLUMN sealed TEXT COLLATE "C" NOT NULL DEFAULT '';
