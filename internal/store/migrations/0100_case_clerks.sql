-- +goose Up

-- The colleagues who are named for the clerical work of a case. No event records them, so this is no projection.
-- turn counts the earlier namings of the same user in the case.
CREATE TABLE case_clerks (
    case_number TEXT COLLATE "C" NOT NULL,
    user_id     TEXT COLLATE "C" NOT NULL,
    turn        BIGINT NOT NULL,
    unit        TEXT COLLATE "C" NOT NULL,
    listed      BOOLEAN NOT NULL,
    at          BIGINT NOT NULL,
    body        TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (case_number, user_id, turn)
);
CREATE INDEX case_clerks_user ON case_clerks (user_id);

-- A clerk has duties in the polls that await their final result.
CREATE INDEX polls_settling ON polls (prepared, number) WHERE state IN ('closed', 'counted');
