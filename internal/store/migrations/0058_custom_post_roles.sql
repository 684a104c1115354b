-- +goose Up

-- The role by which definitions name a custom post. It contains the level, and is empty for a post without one.
ALTER TABLE custom_posts ADD COLUMN role TEXT COLLATE "C" NOT NULL DEFAULT '';
