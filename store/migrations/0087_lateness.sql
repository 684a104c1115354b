-- When the program starts, it derives the missed deadlines of the cases that an earlier release has written.

-- +goose Up
CREATE INDEX cases_without_lateness ON cases (number) WHERE body NOT LIKE '%"lateness_derived":true%';
