-- +goose Up

-- The forms of a definition's cases that had an identity number. The primary key orders the forms of one person.
CREATE TABLE case_persons (
    person      TEXT COLLATE "C" NOT NULL, -- keyed digest of the procedure and the number
    n           BIGINT NOT NULL,
    case_number TEXT COLLATE "C" NOT NULL,
    command     TEXT COLLATE "C" NOT NULL, -- that brought the form
    PRIMARY KEY (person, n)
);
CREATE INDEX case_persons_case ON case_persons (case_number);
