-- What the installation remembers of its app in 企业微信 or 钉钉. Times are engine time.

-- +goose Up

-- Calls that count against the vendor's monthly quota.
CREATE TABLE workplace_calls (
    month TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    calls BIGINT NOT NULL
);

-- The last failure of each use of the app, until it works again.
CREATE TABLE workplace_faults (
    part   TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    reason TEXT COLLATE "C" NOT NULL,
    until  BIGINT NOT NULL
);

-- The messages of the last two days: they are counted against the limits for each person, and 钉钉 is asked whether they arrived.
CREATE TABLE workplace_sends (
    delivery TEXT COLLATE "C" NOT NULL,
    n        BIGINT NOT NULL,
    user_id  TEXT COLLATE "C" NOT NULL,
    at       BIGINT NOT NULL,
    receipt  TEXT COLLATE "C" NOT NULL,
    asked    BIGINT NOT NULL,
    next_at  BIGINT NOT NULL, -- 9223372036854775807: nothing more to ask
    PRIMARY KEY (delivery, n)
);
CREATE INDEX workplace_sends_user ON workplace_sends (user_id, at);
CREATE INDEX workplace_sends_at ON workplace_sends (at);
CREATE INDEX workplace_sends_next ON workplace_sends (next_at);

-- The to-dos in 钉钉, from when they are asked for until they are closed.
CREATE TABLE workplace_todos (
    source   TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    task     TEXT COLLATE "C" NOT NULL,
    user_id  TEXT COLLATE "C" NOT NULL,
    account  TEXT COLLATE "C" NOT NULL,
    owner    TEXT COLLATE "C" NOT NULL,
    created  BOOLEAN NOT NULL,
    remote   TEXT COLLATE "C" NOT NULL,
    deadline BIGINT NOT NULL, -- case time, as tasks.due
    failures BIGINT NOT NULL,
    reason   TEXT COLLATE "C" NOT NULL,
    next_at  BIGINT NOT NULL,
    UNIQUE (task, user_id, account)
);
