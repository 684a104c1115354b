-- The list of a person's filings follows the post in which a case was filed.

-- +goose Up
ALTER TABLE cases ADD COLUMN initiator_role TEXT COLLATE "C" NOT NULL DEFAULT '';
/* PostgreSQL only */ UPDATE cases SET initiator_role = COALESCE(CAST(body AS json) ->> 'initiator_role', '');
-- SQLite only: UPDATE cases SET initiator_role = COALESCE(body ->> 'initiator_role', '');
CREATE INDEX cases_filing_post ON cases (initiator_role, unit, open);
