-- +goose Up

CREATE TABLE subscriptions (
    id         TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    account    TEXT COLLATE "C" NOT NULL REFERENCES service_accounts (code),
    target     TEXT COLLATE "C" NOT NULL, -- encrypted: the URL and the signing secrets
    types      TEXT COLLATE "C" NOT NULL, -- separated by spaces; empty: all
    state      TEXT COLLATE "C" NOT NULL,
    place      BIGINT NOT NULL,           -- the last id of changes that has been queued or passed over
    not_before BIGINT NOT NULL,
    created    BIGINT NOT NULL
);

-- The queue and the log of deliveries to subscriptions.
CREATE TABLE pushes (
    subscription TEXT COLLATE "C" NOT NULL REFERENCES subscriptions (id),
    id           TEXT COLLATE "C" NOT NULL,
    place        BIGINT NOT NULL, -- the id in changes
    case_number  TEXT COLLATE "C" NOT NULL, -- empty: a test
    type         TEXT COLLATE "C" NOT NULL,
    body         TEXT COLLATE "C" NOT NULL,
    state        TEXT COLLATE "C" NOT NULL,
    failures     BIGINT NOT NULL,
    queued       BIGINT NOT NULL,
    due          BIGINT NOT NULL, -- of the next attempt, or the end of a sender's lease; afterwards the time of the last attempt
    attempts     TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (subscription, id)
);
CREATE INDEX pushes_due ON pushes (state, subscription, due);
CREATE INDEX pushes_log ON pushes (subscription, place, id);
