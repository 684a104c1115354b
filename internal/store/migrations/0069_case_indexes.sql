-- +goose Up

-- The open cases of a procedure, with which a new application is compared.
CREATE INDEX cases_open_kind ON cases (kind, number) WHERE open = TRUE;

-- The later messages about a task. Without it, counting a person's unread messages takes quadratic time.
CREATE INDEX deliveries_task ON deliveries (task, user_id, n) WHERE channel = 'inapp';
