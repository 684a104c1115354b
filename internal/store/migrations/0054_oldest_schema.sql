-- +goose Up

-- Programs of earlier schemas cannot read encrypted private fields, and would store new ones in plain text.
UPDATE settings SET value = '49' WHERE id = 'schema.oldest';
