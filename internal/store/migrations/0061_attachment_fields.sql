-- +goose Up

-- The field of the form whose paper a file is. It is empty for any other attachment.
ALTER TABLE attachments ADD COLUMN field TEXT COLLATE "C" NOT NULL DEFAULT '';
