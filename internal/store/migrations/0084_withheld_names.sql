-- The search must not find an election by the names that its form takes from the roll. The next start indexes these forms again.

-- +goose Up
DELETE FROM case_words WHERE case_number IN (SELECT number FROM cases WHERE kind IN ('election', 'by-election'));
