-- +goose Up

-- The versions of each district's rules. The newest is in force; none ever changes.
CREATE TABLE rule_versions (
    district  TEXT COLLATE "C" NOT NULL,
    version   BIGINT NOT NULL,
    body      TEXT NOT NULL,
    reason    TEXT NOT NULL,
    by_name   TEXT NOT NULL,
    confirmed TEXT NOT NULL,
    at        BIGINT NOT NULL,
    PRIMARY KEY (district, version)
);
