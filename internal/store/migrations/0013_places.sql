-- +goose Up

-- Whoever hands out letters walks the stairs: lines are read in that order. Those that were stored before stay in the order of their
-- codes, by which their voters are numbered.
ALTER TABLE poll_lines ADD COLUMN place BIGINT NOT NULL DEFAULT 0;
CREATE INDEX poll_lines_place ON poll_lines (poll, version, place, code);
