-- +goose Up

-- What is counted on paper (计票): the ballots of an election, and the count sheets of their polling stations. No voter is in them.
CREATE TABLE ballots (
    case_number TEXT COLLATE "C" NOT NULL,
    n           BIGINT NOT NULL,
    body        TEXT COLLATE "C" NOT NULL,
    result      TEXT COLLATE "C" NOT NULL, -- empty until it is counted
    PRIMARY KEY (case_number, n)
);

-- A sheet as two people entered it. The round grows when a witness has the ballots counted again: earlier sheets stay.
CREATE TABLE count_sheets (
    case_number TEXT COLLATE "C" NOT NULL,
    n           BIGINT NOT NULL,
    round       BIGINT NOT NULL,
    station     TEXT COLLATE "C" NOT NULL,
    body        TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (case_number, n, round, station),
    FOREIGN KEY (case_number, n) REFERENCES ballots (case_number, n)
);
