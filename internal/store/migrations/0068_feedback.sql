-- +goose Up

-- Complaints and suggestions of the console's users, each with its answer.
CREATE TABLE feedback (
    id          TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    kind        TEXT COLLATE "C" NOT NULL,
    desk        TEXT COLLATE "C" NOT NULL, -- which posts answer it
    state       TEXT COLLATE "C" NOT NULL,
    unit        TEXT COLLATE "C" NOT NULL, -- of the post in which it was written
    user_id     TEXT COLLATE "C" NOT NULL,
    user_name   TEXT NOT NULL,
    about       TEXT COLLATE "C" NOT NULL, -- the account that must not read it; may be empty
    about_name  TEXT NOT NULL,
    body        TEXT NOT NULL,             -- encrypted
    answer      TEXT NOT NULL,             -- encrypted
    answered_by TEXT NOT NULL,
    at          BIGINT NOT NULL,
    told_at     BIGINT NOT NULL,           -- when the desk was last notified
    closed_at   BIGINT NOT NULL            -- 0: it waits
);

CREATE INDEX feedback_by_user ON feedback (user_id, at);
CREATE INDEX feedback_by_closing ON feedback (closed_at);
