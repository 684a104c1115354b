-- +goose Up

-- Programs of schema 11 may still run beside those of this one. They go on proposing remedies.
/* PostgreSQL only */ ALTER TABLE proposals ALTER COLUMN area SET DEFAULT '';
-- They must not bring a roll: it would lie there unsealed, and nobody could open it.
/* PostgreSQL only */ ALTER TABLE poll_lines ALTER COLUMN place DROP DEFAULT;

-- Down to which schema programs can work on this database. A migration that takes away what some of them use raises it.
INSERT INTO settings (id, value) VALUES ('schema.oldest', '11');
