-- +goose Up

-- Accounts of other systems. They are disabled, never deleted: cases name them.
CREATE TABLE service_accounts (
    code        TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    name        TEXT COLLATE "C" NOT NULL,
    unit        TEXT COLLATE "C" NOT NULL REFERENCES units (code),
    responsible TEXT COLLATE "C" NOT NULL REFERENCES users (id),
    scopes      TEXT COLLATE "C" NOT NULL, -- separated by spaces
    kinds       TEXT COLLATE "C" NOT NULL, -- separated by spaces
    per_minute  BIGINT NOT NULL,
    disabled    BOOLEAN NOT NULL,
    revision    BIGINT NOT NULL,
    granted_by  TEXT COLLATE "C" NOT NULL,
    granted_at  BIGINT NOT NULL
);

CREATE TABLE service_tokens (
    id          TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    account     TEXT COLLATE "C" NOT NULL REFERENCES service_accounts (code),
    digest      TEXT COLLATE "C" NOT NULL UNIQUE, -- SHA-256 of the token
    hint        TEXT COLLATE "C" NOT NULL,
    issuer      TEXT COLLATE "C" NOT NULL,
    issuer_name TEXT COLLATE "C" NOT NULL,
    issued      BIGINT NOT NULL,
    expires     BIGINT NOT NULL,
    revoked     BIGINT NOT NULL, -- 0: it is not
    used        BIGINT NOT NULL, -- 0: never
    used_from   TEXT COLLATE "C" NOT NULL
);
CREATE INDEX service_tokens_account ON service_tokens (account, issued);
