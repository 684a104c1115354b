-- A restore takes the database back in time, so a number or a position alone identifies nothing.

-- +goose Up
ALTER TABLE filings ADD COLUMN uid TEXT COLLATE "C" NOT NULL DEFAULT ''; -- random; empty: filed by an earlier release
ALTER TABLE changes ADD COLUMN tag TEXT COLLATE "C" NOT NULL DEFAULT ''; -- random, ends the event's id; empty: of an earlier release

CREATE TABLE restores (
    place      BIGINT NOT NULL PRIMARY KEY, -- its position in the feed
    kept_place BIGINT NOT NULL,             -- the last position that the backup had
    kept_until BIGINT NOT NULL,             -- case time of the last event that the backup had; 0: it had none
    at         BIGINT NOT NULL,             -- real time
    skipped    BIGINT NOT NULL,             -- numbers of each counter
    last_year  BIGINT NOT NULL              -- counters that begin later in this year or an earlier one skip them too
);

-- An earlier program would derive other voting codes and keys for a case that has a uid.
UPDATE settings SET value = '72' WHERE id = 'schema.oldest';
