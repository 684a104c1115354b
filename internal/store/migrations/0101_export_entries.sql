-- The auditor's search for a case reads every export in the audit log, and none of the many other entries.

-- +goose Up
CREATE INDEX deeds_exports ON deeds (seq) WHERE kind = 'export';
