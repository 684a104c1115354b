-- +goose Up

ALTER TABLE suppliers ADD COLUMN mail TEXT COLLATE "C" NOT NULL DEFAULT '';

-- A code with which a supplier who has forgotten his password sets another one. Only its hash is here, and the last one counts.
CREATE TABLE supplier_resets (
    supplier TEXT COLLATE "C" NOT NULL PRIMARY KEY REFERENCES suppliers (id),
    code     TEXT COLLATE "C" NOT NULL,
    until    BIGINT NOT NULL,
    by_name  TEXT COLLATE "C" NOT NULL -- the official who gave it; empty: it was sent to him
);

-- Mandates (授权委托书): that a person acts for the organisation. The file lies with the attachments; verdicts are kept, and the last counts.
CREATE TABLE supplier_mandates (
    id       TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    supplier TEXT COLLATE "C" NOT NULL REFERENCES suppliers (id),
    at       BIGINT NOT NULL,
    body     TEXT COLLATE "C" NOT NULL
);
CREATE INDEX supplier_mandates_supplier ON supplier_mandates (supplier, at);

-- The keys of an offer's files, sealed: they are deleted when the offer has been replaced or taken back for some time.
ALTER TABLE offers ADD COLUMN files BYTEA;

-- That an offer was there. Its content is not: print is the fingerprint of its receipt.
CREATE TABLE former_offers (
    print    TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    bidder   TEXT COLLATE "C" NOT NULL,
    round    TEXT COLLATE "C" NOT NULL REFERENCES offer_rounds (name),
    at       BIGINT NOT NULL,  -- it came
    ended    BIGINT NOT NULL,
    replaced BOOLEAN NOT NULL, -- otherwise it was taken back
    files    BYTEA,            -- until they are deleted
    clears   BIGINT NOT NULL   -- when they are
);
CREATE INDEX former_offers_bidder ON former_offers (bidder, ended);
CREATE INDEX former_offers_round ON former_offers (round, ended);
CREATE INDEX former_offers_clears ON former_offers (clears) WHERE files IS NOT NULL;
