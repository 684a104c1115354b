-- What the page of a long case needs from its whole log, for somebody who has a task.

-- +goose Up
DROP INDEX events_rare;
CREATE INDEX events_rare ON events (case_number, seq) WHERE type IN ('child.opened', 'opinion.corrected', 'case.corrected', 'case.phased');
CREATE INDEX events_with_files ON events (case_number, seq) WHERE files <> '';
CREATE INDEX events_of_services ON events (case_number, seq) WHERE type = 'case.copied' AND actor LIKE '%"role":"service"%';
