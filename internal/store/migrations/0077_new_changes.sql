-- An append writes its changes here and locks no row that other cases need. They get their positions in the feed when it is read.

-- +goose Up
-- In SQLite the table is empty between transactions, so a move to PostgreSQL need not advance this sequence.
/* PostgreSQL only */ CREATE SEQUENCE new_changes_order;
CREATE TABLE new_changes (
    /* PostgreSQL only */ id BIGINT NOT NULL DEFAULT nextval('new_changes_order') PRIMARY KEY,
    -- SQLite only: id INTEGER NOT NULL PRIMARY KEY,
    case_number TEXT COLLATE "C" NOT NULL,
    seq         BIGINT NOT NULL,
    type        TEXT COLLATE "C" NOT NULL,
    at          BIGINT NOT NULL,
    tag         TEXT COLLATE "C" NOT NULL
);
-- An earlier release would not give these rows their positions.
UPDATE settings SET value = '77' WHERE id = 'schema.oldest';
