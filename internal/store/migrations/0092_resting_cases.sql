-- Every sweep looks for these cases, so it must find them without reading all that are open.

-- +goose Up
CREATE INDEX cases_suspended ON cases (number) WHERE open = TRUE AND body LIKE '%"suspended":{%';
CREATE INDEX cases_held ON cases (number) WHERE open = TRUE AND body LIKE '%"holds":true%';
