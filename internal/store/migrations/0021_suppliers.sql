-- +goose Up

-- Suppliers (供应商) who hand in offers on a page of their own.
CREATE TABLE suppliers (
    id       TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    code     TEXT COLLATE "C" NOT NULL UNIQUE, -- 统一社会信用代码
    name     TEXT COLLATE "C" NOT NULL,
    contact  TEXT COLLATE "C" NOT NULL,
    phone    TEXT COLLATE "C" NOT NULL,
    password TEXT COLLATE "C" NOT NULL, -- its hash
    at       BIGINT NOT NULL
);

-- Where offers for a purchase are handed in. Its row is the lock of what is written of them; its name tells nobody which purchase it is.
CREATE TABLE offer_rounds (
    name TEXT COLLATE "C" NOT NULL PRIMARY KEY
);

-- Sealed offers. The key lies outside of the database; bidder stands for a supplier within this round.
CREATE TABLE offers (
    bidder TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    round  TEXT COLLATE "C" NOT NULL REFERENCES offer_rounds (name),
    at     BIGINT NOT NULL,
    body   BYTEA NOT NULL
);

CREATE INDEX offers_round ON offers (round, at);
