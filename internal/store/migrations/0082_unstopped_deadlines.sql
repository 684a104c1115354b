-- The page of a long case reads the clocks that have not stopped, however many it has had.

-- +goose Up
CREATE INDEX deadlines_unstopped ON deadlines (case_number, seq) WHERE body NOT LIKE '%"state":"stopped"%';
