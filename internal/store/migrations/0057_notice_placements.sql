-- +goose Up

-- Where and when the notices of purchases appeared in outside media. A correction is a further row; none ever changes.
CREATE TABLE notice_placements (
    id          TEXT COLLATE "C" PRIMARY KEY,
    case_number TEXT COLLATE "C" NOT NULL,
    seq         BIGINT NOT NULL,
    body        TEXT NOT NULL
);
CREATE INDEX notice_placements_case ON notice_placements (case_number, seq);
