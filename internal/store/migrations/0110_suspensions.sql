-- The late cases of a past day leave out those that were suspended then. The search for them reads no other event.

-- +goose Up
CREATE INDEX events_of_suspensions ON events (case_number, seq) WHERE type IN ('case.suspended', 'case.continued');
