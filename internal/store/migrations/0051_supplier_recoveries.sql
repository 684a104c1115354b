-- +goose Up

-- Every reset of a supplier's password. One that an official requests waits for a second person.
CREATE TABLE supplier_recoveries (
    id     TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    code   TEXT COLLATE "C" NOT NULL, -- 统一社会信用代码; it need not have an account
    at     BIGINT NOT NULL,
    secret TEXT COLLATE "C" NOT NULL, -- the hash of the reset code; empty once it is used or void
    body   TEXT COLLATE "C" NOT NULL
);
CREATE INDEX supplier_recoveries_code ON supplier_recoveries (code, at);

-- Codes that one official gave alone are void.
DELETE FROM supplier_resets WHERE by_name <> '';

-- The bytes of files that an offer added, for the quotas.
ALTER TABLE offers ADD COLUMN size BIGINT NOT NULL DEFAULT 0;
ALTER TABLE former_offers ADD COLUMN size BIGINT NOT NULL DEFAULT 0;
