-- The search finds a case by the titles of its form's choices, which were reworded. The next start indexes the forms again.

-- +goose Up
DELETE FROM case_words;
