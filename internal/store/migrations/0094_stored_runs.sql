-- The engine time at which a detector's run was stored. It tells a run that has just overtaken another from one that
-- was stored under a wrong date.

-- +goose Up
ALTER TABLE detector_runs ADD COLUMN stored BIGINT NOT NULL DEFAULT 0;
