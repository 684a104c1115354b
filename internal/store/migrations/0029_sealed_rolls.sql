-- +goose Up

-- The people on the rolls of votes and elections are sealed. What is searched of them lies here, of some hundred people in one piece: that is
-- opened faster than the database looks through as many rows.
CREATE TABLE roll_texts (
    roll TEXT COLLATE "C" NOT NULL, -- number of the case
    part BIGINT NOT NULL,
    body TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (roll, part)
);
ALTER TABLE poll_persons DROP COLUMN search;
ALTER TABLE electorate_voters DROP COLUMN search;

-- Rolls from before, which the program seals one by one when it has the key. The last one, without a number, stands for what they leave
-- behind in the files of the database.
CREATE TABLE unsealed_rolls (roll TEXT COLLATE "C" NOT NULL PRIMARY KEY);
INSERT INTO unsealed_rolls (roll) SELECT number FROM polls UNION SELECT case_number FROM electorates;
INSERT INTO unsealed_rolls (roll) SELECT '' WHERE EXISTS (SELECT 1 FROM unsealed_rolls);
