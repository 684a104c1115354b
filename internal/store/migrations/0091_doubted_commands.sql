-- The answers that were accepted despite a doubt, for the page of a long case.

-- +goose Up
CREATE INDEX commands_doubted ON commands (case_number) WHERE body LIKE '%"doubt":true%';
