-- Attachments and the engine's payloads are encrypted with keys from the master secret. An earlier release reads neither.

-- +goose Up
UPDATE settings SET value = '103' WHERE id = 'schema.oldest';
INSERT INTO settings (id, value) SELECT 'files.began_clear', 'yes' WHERE EXISTS (SELECT 1 FROM users);
