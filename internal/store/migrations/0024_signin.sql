-- +goose Up

-- Whose session it is, so that everybody finds his own. Empty: that of a supplier, or one that has not been used since this is kept.
ALTER TABLE sessions ADD COLUMN user_id TEXT COLLATE "C" NOT NULL DEFAULT '';
CREATE INDEX sessions_user ON sessions (user_id);

-- The second factor of a person (动态口令, RFC 6238).
CREATE TABLE factors (
    user_id  TEXT COLLATE "C" NOT NULL PRIMARY KEY REFERENCES users (id),
    secret   TEXT COLLATE "C" NOT NULL, -- sealed; empty: none is in use
    prepared TEXT COLLATE "C" NOT NULL, -- sealed; one that counts once a code of it has come; empty: none
    since    BIGINT NOT NULL,
    step     BIGINT NOT NULL            -- that of the last code that was accepted: no code is accepted twice
);

-- What opens in place of a code when the telephone is lost, each once.
CREATE TABLE factor_recoveries (
    user_id TEXT COLLATE "C" NOT NULL REFERENCES factors (user_id),
    digest  TEXT COLLATE "C" NOT NULL, -- keyed
    PRIMARY KEY (user_id, digest)
);

-- Since when somebody has his password; 0: it is older than this column. Given: somebody else has set it, and it must be changed.
ALTER TABLE users ADD COLUMN password_since BIGINT NOT NULL DEFAULT 0;
ALTER TABLE users ADD COLUMN password_given BOOLEAN NOT NULL DEFAULT FALSE;

-- Passwords that somebody had before.
CREATE TABLE former_passwords (
    user_id TEXT COLLATE "C" NOT NULL REFERENCES users (id),
    until   BIGINT NOT NULL,
    hash    TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (user_id, until)
);
