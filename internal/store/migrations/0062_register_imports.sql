-- +goose Up

-- Files that were imported into registers. Their rows are in register_entries, with the id as case_number, until they are withdrawn.
CREATE TABLE register_imports (
    id           TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    register     TEXT COLLATE "C" NOT NULL, -- its title
    kind         TEXT COLLATE "C" NOT NULL, -- the procedure that gave the columns
    unit         TEXT COLLATE "C" NOT NULL, -- of the post that imported
    file         TEXT COLLATE "C" NOT NULL,
    entries      BIGINT NOT NULL,
    by_name      TEXT COLLATE "C" NOT NULL,
    at           BIGINT NOT NULL,
    withdrawn_by TEXT COLLATE "C" NOT NULL,
    withdrawn_at BIGINT NOT NULL            -- 0: it stands
);

-- Empty: a case wrote the entry, and it is a projection.
ALTER TABLE register_entries ADD COLUMN imported_by TEXT COLLATE "C" NOT NULL DEFAULT '';
