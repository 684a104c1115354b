-- +goose Up

-- The searchable text of each case's current form, without its private fields. A projection. Only the program knows which fields are
-- private, so it fills in the rows of existing cases when it starts.
CREATE TABLE case_words (
    case_number TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    words       TEXT COLLATE "C" NOT NULL
);
