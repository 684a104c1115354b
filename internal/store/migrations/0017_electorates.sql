-- +goose Up

-- The voters' roll (选民名单) of an election. Who may vote stands here, and nowhere how anybody did.
CREATE TABLE electorates (
    case_number TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    district    TEXT COLLATE "C" NOT NULL,
    community   TEXT COLLATE "C" NOT NULL,
    day         TEXT COLLATE "C" NOT NULL, -- on which they elect
    version     BIGINT NOT NULL,
    voters      BIGINT NOT NULL,
    last_no     BIGINT NOT NULL,           -- no number is given twice
    settled     BOOLEAN NOT NULL
);
CREATE INDEX electorates_day ON electorates (district, day);

CREATE TABLE electorate_versions (
    case_number TEXT COLLATE "C" NOT NULL REFERENCES electorates (case_number),
    version     BIGINT NOT NULL,
    fingerprint TEXT COLLATE "C" NOT NULL,
    voters      BIGINT NOT NULL,
    why         TEXT COLLATE "C" NOT NULL,
    by_name     TEXT COLLATE "C" NOT NULL,
    at          BIGINT NOT NULL,
    PRIMARY KEY (case_number, version)
);

-- A voter stands on the roll from one version until another. number and shown are digests: see electorate.Prints.
CREATE TABLE electorate_voters (
    case_number TEXT COLLATE "C" NOT NULL REFERENCES electorates (case_number),
    no          TEXT COLLATE "C" NOT NULL,
    since       BIGINT NOT NULL,
    until       BIGINT NOT NULL, -- the first version without him; 0: he is on the newest
    residents   TEXT COLLATE "C" NOT NULL, -- group (居民小组)
    name        TEXT COLLATE "C" NOT NULL, -- as it is compared
    number      TEXT COLLATE "C" NOT NULL,
    shown       TEXT COLLATE "C" NOT NULL,
    search      TEXT COLLATE "C" NOT NULL,
    body        TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (case_number, no, since)
);
CREATE INDEX electorate_voters_name ON electorate_voters (case_number, name);
CREATE INDEX electorate_voters_number ON electorate_voters (number);
CREATE INDEX electorate_voters_shown ON electorate_voters (shown);

CREATE TABLE electorate_objections (
    case_number TEXT COLLATE "C" NOT NULL REFERENCES electorates (case_number),
    id          TEXT COLLATE "C" NOT NULL,
    at          BIGINT NOT NULL,
    answered    BOOLEAN NOT NULL,
    body        TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (case_number, id)
);
