-- A deputy keeps seeing the cases in which he has acted. The search for them reads no event of anybody else.

-- +goose Up
CREATE INDEX events_of_deputies ON events (case_number) WHERE actor LIKE '%"for":%';
