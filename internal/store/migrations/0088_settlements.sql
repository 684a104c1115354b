-- +goose Up

-- What a withdrawn or terminated case still owed has been settled. Its event log is closed, so this is no projection.
CREATE TABLE settlements (
    case_number TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    body        TEXT COLLATE "C" NOT NULL
);
CREATE INDEX cases_interrupted ON cases (kind, changed_at) WHERE state IN ('withdrawn', 'cancelled', 'terminated');
