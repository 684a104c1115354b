-- +goose Up

-- Other systems that the steps of definitions call or wait for.
CREATE TABLE connections (
    id       TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    district TEXT COLLATE "C" NOT NULL,
    name     TEXT COLLATE "C" NOT NULL,
    account  TEXT COLLATE "C" NOT NULL, -- the service account that answers; empty: none
    disabled BOOLEAN NOT NULL,
    revision BIGINT NOT NULL,
    endpoint TEXT NOT NULL,             -- address and secrets, encrypted
    UNIQUE (district, name)
);
