-- +goose Up

-- Contracts on services (政府购买服务合同). What they have come to is folded from their entries; summary is for lists.
CREATE TABLE contracts (
    id      TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    unit    TEXT COLLATE "C" NOT NULL, -- of the buyer
    number  TEXT COLLATE "C" NOT NULL, -- on the paper
    signed  TEXT COLLATE "C" NOT NULL,
    summary TEXT COLLATE "C" NOT NULL,
    UNIQUE (unit, number)
);

-- Entries are only added.
CREATE TABLE contract_entries (
    contract TEXT COLLATE "C" NOT NULL REFERENCES contracts (id),
    seq      BIGINT NOT NULL,
    body     TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (contract, seq)
);
