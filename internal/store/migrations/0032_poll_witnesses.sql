-- What the witnesses outside have of the checkpoints of a vote, and when the next one is due.

-- +goose Up
CREATE TABLE poll_witnesses (
    poll     TEXT COLLATE "C" NOT NULL REFERENCES polls (number),
    witness  TEXT COLLATE "C" NOT NULL,
    size     BIGINT NOT NULL, -- leaves that the last checkpoint it has covers
    sent     BIGINT NOT NULL, -- 0: never
    failures BIGINT NOT NULL,
    reason   TEXT COLLATE "C" NOT NULL,
    next     BIGINT NOT NULL,
    PRIMARY KEY (poll, witness)
);
