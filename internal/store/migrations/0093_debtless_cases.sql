-- A debt is listed until it is settled, so every sweep must find the cases that may owe without reading all that ended.
-- The index cases_interrupted stays only for an earlier release that runs beside this one.

-- +goose Up

-- The case's changed_at when it was found to owe nothing.
ALTER TABLE cases ADD COLUMN debtless_at BIGINT NOT NULL DEFAULT 0;
CREATE INDEX cases_may_owe ON cases (kind) WHERE state IN ('withdrawn', 'cancelled', 'terminated') AND debtless_at <> changed_at;
