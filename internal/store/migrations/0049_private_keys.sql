-- +goose Up

-- The key that encrypts the private fields of one case. Erasing them deletes the key.
CREATE TABLE private_keys (
    case_number TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    secret      TEXT COLLATE "C" NOT NULL, -- encrypted with the installation's key ring; empty: erased
    fields      TEXT COLLATE "C" NOT NULL, -- JSON: names of the private fields
    filled      BOOLEAN NOT NULL,          -- one of them has had a value
    retained    BOOLEAN NOT NULL,          -- the law keeps them: they are never erased
    former      TEXT COLLATE "C" NOT NULL, -- JSON: hashes of the rows that were encrypted after they had been recorded
    former_seal TEXT COLLATE "C" NOT NULL  -- authenticates former
);
