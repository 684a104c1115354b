-- Of a poll: the entry of paper ballots after the close, the voting days that its organiser has chosen, and the people who may take
-- ballots at the door.

-- +goose Up
ALTER TABLE polls ADD COLUMN entering BOOLEAN NOT NULL DEFAULT FALSE; -- closed, and the ledger has no closing leaf yet
ALTER TABLE polls ADD COLUMN entry_until BIGINT NOT NULL DEFAULT 0; -- 0: the ledger closed with the vote
ALTER TABLE polls ADD COLUMN days TEXT COLLATE "C" NOT NULL DEFAULT '';
ALTER TABLE polls ADD COLUMN canvassers TEXT COLLATE "C" NOT NULL DEFAULT '';

ALTER TABLE poll_sheets ADD COLUMN late BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE poll_sheets ADD COLUMN aside BOOLEAN NOT NULL DEFAULT FALSE; -- not a state: SQLite cannot change that column's CHECK
ALTER TABLE poll_sheets ADD COLUMN restored BOOLEAN NOT NULL DEFAULT FALSE; -- entered anew after it was set aside

-- An earlier server would show the totals of a poll whose ballots are still being entered.
UPDATE settings SET value = '71' WHERE id = 'schema.oldest';
