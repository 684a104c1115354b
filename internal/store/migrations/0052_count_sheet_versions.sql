-- +goose Up

-- A count sheet after each entry. Rows are only added, so a reading that its author corrects stays.
CREATE TABLE count_sheet_versions (
    case_number TEXT COLLATE "C" NOT NULL,
    n           BIGINT NOT NULL,
    round       BIGINT NOT NULL,
    station     TEXT COLLATE "C" NOT NULL,
    version     BIGINT NOT NULL,
    body        TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (case_number, n, round, station, version),
    FOREIGN KEY (case_number, n) REFERENCES ballots (case_number, n)
);

INSERT INTO count_sheet_versions (case_number, n, round, station, version, body)
SELECT case_number, n, round, station, 1, body FROM count_sheets;
