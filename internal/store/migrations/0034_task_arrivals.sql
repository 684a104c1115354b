-- When a task came to its holder, so that a desk can begin with what is new.

-- +goose Up
ALTER TABLE tasks ADD COLUMN opened_at BIGINT NOT NULL DEFAULT 0;
UPDATE tasks SET opened_at = coalesce((SELECT at FROM events WHERE events.case_number = tasks.case_number AND events.seq = tasks.opened_seq), 0);
