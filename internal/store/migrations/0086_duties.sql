-- Every desk derives duties from these rows, so it must find them without reading those that are finished.

-- +goose Up
CREATE INDEX contracts_unfinished ON contracts (id) WHERE summary LIKE '%"finished":false%' AND summary NOT LIKE '%"void":true%';
CREATE INDEX polls_running ON polls (prepared, number) WHERE state IN ('preparing', 'open', 'closed');
CREATE INDEX preparations_waiting ON preparations (id) WHERE state = 'waiting';
CREATE INDEX supplier_recoveries_at ON supplier_recoveries (at);
