-- The number of a user's office. It is no mobile number, so it is not encrypted.

-- +goose Up
ALTER TABLE contacts ADD COLUMN office_phone TEXT COLLATE "C" NOT NULL DEFAULT '';
