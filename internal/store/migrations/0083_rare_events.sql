-- The page of a case needs these events from its whole log, however long that is.

-- +goose Up
CREATE INDEX events_rare ON events (case_number, seq) WHERE type IN ('child.opened', 'opinion.corrected');
