-- +goose Up

-- Robots of chats, by the keyed digest of their address, which is a secret. They take few messages a minute, and refuse for good when
-- they are set up wrongly.
CREATE TABLE robots (
    id      TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    sent    TEXT COLLATE "C" NOT NULL, -- engine times of the messages of the last minute, as JSON
    refusal TEXT COLLATE "C" NOT NULL, -- why it refused the last message; empty: it took it
    refused BIGINT NOT NULL  -- engine time of that refusal
);
