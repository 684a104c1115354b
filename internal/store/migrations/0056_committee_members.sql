-- +goose Up

-- Members of an evaluation committee who were given a scoring link, or were replaced.
CREATE TABLE committee_members (
    id          TEXT COLLATE "C" NOT NULL PRIMARY KEY, -- a keyed hash of the round and the name
    case_number TEXT COLLATE "C" NOT NULL,
    round       BIGINT NOT NULL,
    place       BIGINT NOT NULL, -- in the order in which they were added
    body        TEXT COLLATE "C" NOT NULL -- encrypted: name, digest of the link, marks and history
);
CREATE INDEX committee_members_case ON committee_members (case_number, round);
