-- +goose Up

CREATE INDEX cases_open_kind ON cases (kind, number) WHERE open = TRUE;
