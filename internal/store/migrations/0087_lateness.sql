-- The program derives the missed deadlines of the cases and contracts that an earlier release has written.
-- Only release 5, which may run beside this one, still reads the index events_to_examine.

-- +goose Up
CREATE INDEX contracts_without_lateness ON contracts (id) WHERE summary NOT LIKE '%"was_late":%';
CREATE INDEX cases_without_lateness ON cases (number) WHERE body NOT LIKE '%"lateness_derived":true%';
