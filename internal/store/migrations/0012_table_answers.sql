-- +goose Up

-- What a unit has answered to questions about the headings of the tables that it brings: asked once for all files with the same ones.
CREATE TABLE table_answers (
    unit     TEXT COLLATE "C" NOT NULL,
    question TEXT COLLATE "C" NOT NULL, -- follows from the headings and from what was asked
    answer   TEXT COLLATE "C" NOT NULL,
    by_whom  TEXT COLLATE "C" NOT NULL,
    saved    BIGINT NOT NULL,
    PRIMARY KEY (unit, question)
);
