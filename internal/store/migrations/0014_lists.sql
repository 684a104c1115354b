-- +goose Up

-- Who brought a version of a list (导入清单). One that a case published has its actors in the record of the case.
ALTER TABLE list_versions ADD COLUMN brought_by TEXT NOT NULL DEFAULT '';
