-- An action on a case reads its current tasks and open waits, however many it has had.

-- +goose Up
ALTER TABLE tasks ADD COLUMN superseded BOOLEAN NOT NULL DEFAULT FALSE;
DROP INDEX tasks_case;
CREATE INDEX tasks_case ON tasks (case_number, superseded, opened_seq);
CREATE INDEX waits_open ON waits (case_number, seq) WHERE open <> FALSE;
