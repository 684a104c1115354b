-- +goose Up

-- Who has collected a ballot paper on an election day (领票). What is written on the paper is nowhere. A mistake is taken back and stays on
-- record; whoever collects a paper after that has another turn.
CREATE TABLE electorate_handouts (
    case_number TEXT COLLATE "C" NOT NULL REFERENCES electorates (case_number),
    ballot      BIGINT NOT NULL,           -- which vote of the case, from 1
    no          TEXT COLLATE "C" NOT NULL, -- of the voter
    turn        BIGINT NOT NULL,
    version     BIGINT NOT NULL,           -- of the roll on which he has this number
    residents   TEXT COLLATE "C" NOT NULL, -- his group (居民小组)
    station     TEXT COLLATE "C" NOT NULL,
    by_user     TEXT COLLATE "C" NOT NULL,
    by_name     TEXT COLLATE "C" NOT NULL,
    at          BIGINT NOT NULL,
    back_by     TEXT COLLATE "C" NOT NULL,
    back_at     BIGINT NOT NULL,           -- 0: it stands
    PRIMARY KEY (case_number, ballot, no, turn)
);
CREATE INDEX electorate_handouts_standing ON electorate_handouts (case_number, ballot, residents, station) WHERE back_at = 0;

-- What is reported of the voters, as far as their table said it: see electorate.Traits.
ALTER TABLE electorate_voters ADD COLUMN traits TEXT COLLATE "C" NOT NULL DEFAULT '';
