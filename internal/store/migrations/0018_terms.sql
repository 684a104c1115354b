-- +goose Up

-- The term of a community's committee (任期), beside what its elections say: a day that somebody entered, and when the street was reminded.
CREATE TABLE terms (
    community TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    ends      TEXT COLLATE "C" NOT NULL, -- the last day, as entered; empty: nobody has
    entered   TEXT COLLATE "C" NOT NULL, -- on which day
    by_name   TEXT COLLATE "C" NOT NULL,
    told      TEXT COLLATE "C" NOT NULL  -- on which day the street was reminded last; empty: never
);
