-- Every sweep looks for these rows, so it must find them without reading all that are open.

-- +goose Up
CREATE INDEX tasks_open_case ON tasks (case_number) WHERE open = TRUE;
CREATE INDEX tasks_unmanned ON tasks (holder_unit, holder_role, holder_user, case_number) WHERE open = TRUE AND body LIKE '%"unmanned":true%';
CREATE INDEX tasks_recused ON tasks (case_number) WHERE open = TRUE AND body LIKE '%recused":%';
CREATE INDEX tasks_without_post ON tasks (case_number) WHERE body LIKE '%未设岗位%';
CREATE INDEX tasks_failed_child ON tasks (case_number) WHERE open = TRUE AND body LIKE '%-child-failed"%';
CREATE INDEX tasks_undated ON tasks (case_number) WHERE open = TRUE AND (due = 9223372036854775807 OR body LIKE '%"lapsed":%');
