-- +goose Up

-- Where the holder of an account is reached.
CREATE TABLE contacts (
    user_id   TEXT COLLATE "C" NOT NULL PRIMARY KEY REFERENCES users (id),
    addresses TEXT COLLATE "C" NOT NULL, -- phone and mail, encrypted
    workplace TEXT COLLATE "C" NOT NULL, -- the account in 企业微信 or 钉钉; empty: none
    used      BOOLEAN NOT NULL,          -- somebody has signed in with it
    refused   BOOLEAN NOT NULL           -- the app has refused the last message to it
);
CREATE UNIQUE INDEX contacts_workplace ON contacts (lower(workplace)) WHERE workplace <> '';

-- The channels that an area has set for each kind of message.
CREATE TABLE notify_plans (
    area TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    body TEXT COLLATE "C" NOT NULL
);

-- How many text messages went to a resident's number on a day. Earlier days are deleted.
CREATE TABLE resident_texts (
    day    TEXT COLLATE "C" NOT NULL,
    digest TEXT COLLATE "C" NOT NULL, -- keyed, of the day, the number and the kind of message
    n      BIGINT NOT NULL,
    PRIMARY KEY (day, digest)
);
