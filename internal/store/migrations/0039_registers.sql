-- +goose Up

-- What cases have written into registers (台账): one line for each event. A projection. A row of a register is all lines of one row_id,
-- put together by whoever reads it: no case ever changes what another has folded.
CREATE TABLE register_entries (
    case_number TEXT COLLATE "C" NOT NULL,
    seq         BIGINT NOT NULL,
    district    TEXT COLLATE "C" NOT NULL,
    register    TEXT COLLATE "C" NOT NULL, -- its title
    unit        TEXT COLLATE "C" NOT NULL, -- that filed the case
    row_id      TEXT COLLATE "C" NOT NULL, -- digest of register, unit and name: a name may be longer than an index allows
    name_id     TEXT COLLATE "C" NOT NULL, -- digest of register and name
    at          BIGINT NOT NULL,
    state       TEXT COLLATE "C" NOT NULL, -- empty: as it was
    name        TEXT COLLATE "C" NOT NULL, -- as names are compared
    search      TEXT COLLATE "C" NOT NULL,
    heads       TEXT COLLATE "C" NOT NULL, -- the columns that the case brought, filled or not
    body        TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (case_number, seq)
);
CREATE INDEX register_entries_register ON register_entries (district, register, row_id, unit, at);
CREATE INDEX register_entries_row ON register_entries (row_id, at);
CREATE INDEX register_entries_name ON register_entries (name_id, district);

-- The indicator sheet (指标) of a district whose administrator has changed it. The others have the one that comes with the program.
CREATE TABLE indicator_sheets (
    district TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    version  BIGINT NOT NULL,
    body     TEXT COLLATE "C" NOT NULL
);
