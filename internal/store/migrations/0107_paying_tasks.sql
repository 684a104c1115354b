-- The list of payments and the payers' desks must find these tasks without reading all.

-- +goose Up
CREATE INDEX tasks_paying ON tasks (closed_at, case_number) WHERE (body LIKE '%"pays":true%' OR body LIKE '%"answer":"paid"%');
CREATE INDEX tasks_returned ON tasks (case_number) WHERE body LIKE '%"returned_at":%';
