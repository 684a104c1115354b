-- +goose Up

-- The latest order to move the running cases of each definition to another version, with its results.
CREATE TABLE definition_migrations (
    kind     TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    revision BIGINT NOT NULL,
    body     TEXT NOT NULL
);
