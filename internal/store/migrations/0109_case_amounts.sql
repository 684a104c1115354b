-- The amount of each case, for the list of cases and its total. Only the program knows which field holds it, so it
-- fills in the rows whose amount_title is NULL when it starts. A case without an amount has an empty title.

-- +goose Up
ALTER TABLE case_words ADD COLUMN fen BIGINT;
ALTER TABLE case_words ADD COLUMN amount_title TEXT;
ALTER TABLE case_words ADD COLUMN part_of TEXT COLLATE "C" NOT NULL DEFAULT '';
CREATE INDEX case_words_amount ON case_words (case_number, fen, part_of) WHERE fen IS NOT NULL;
