-- +goose Up

-- What keeps the desk, the lists and the search fast however many cases are closed.

-- A copy that was read after its case had closed is no longer marked as unread.
UPDATE copies SET unread = FALSE WHERE unread AND (case_number, id) IN (SELECT case_number, copy FROM copy_reads);

-- The number of answered tasks by actor, and of unread copies by holder. A projection.
CREATE TABLE desk_counts (
    holder_unit TEXT COLLATE "C" NOT NULL,
    holder_role TEXT COLLATE "C" NOT NULL,
    holder_user TEXT COLLATE "C" NOT NULL,
    actor_user  TEXT COLLATE "C" NOT NULL,
    actor_for   TEXT COLLATE "C" NOT NULL,
    kind        TEXT COLLATE "C" NOT NULL,
    n           BIGINT NOT NULL,
    PRIMARY KEY (holder_unit, holder_role, holder_user, actor_user, actor_for, kind)
);
CREATE INDEX desk_counts_holder ON desk_counts (holder_user);
CREATE INDEX desk_counts_actor ON desk_counts (actor_user);
CREATE INDEX desk_counts_actor_for ON desk_counts (actor_for);
INSERT INTO desk_counts
    SELECT '', '', '', actor_user, actor_for, kind, count(*) FROM tasks JOIN cases ON number = case_number
        WHERE tasks.state = 'done' AND (actor_user <> '' OR actor_for <> '') GROUP BY actor_user, actor_for, kind
    UNION ALL SELECT holder_unit, holder_role, holder_user, '', '', kind, count(*) FROM copies JOIN cases ON number = case_number
        WHERE unread GROUP BY holder_unit, holder_role, holder_user, kind;

-- An obsolete message is about a task of a closed case. Counting unread messages skips it.
ALTER TABLE deliveries ADD COLUMN obsolete BOOLEAN NOT NULL DEFAULT FALSE;
DROP INDEX deliveries_unread;
UPDATE deliveries SET obsolete = TRUE WHERE channel = 'inapp' AND state = 'sent' AND EXISTS (
    SELECT 1 FROM tasks JOIN cases ON cases.number = tasks.case_number WHERE tasks.id = deliveries.task AND NOT tasks.open AND NOT cases.open);
CREATE INDEX deliveries_unread ON deliveries (user_id, obsolete, n, task) WHERE channel = 'inapp' AND state = 'sent';

CREATE INDEX cases_closed_kind ON cases (kind, changed_at, number) WHERE open = FALSE;
CREATE INDEX cases_card ON cases (card, number) WHERE card <> '';
CREATE INDEX case_form_units_unit ON case_form_units (unit, case_number);

-- The full-text index of closed cases. The program fills it in when it starts, and tables named fts_… are not copied between databases.
/* PostgreSQL only */ CREATE TABLE fts_cases (case_number TEXT COLLATE "C" NOT NULL PRIMARY KEY, terms TSVECTOR NOT NULL);
/* PostgreSQL only */ CREATE INDEX fts_terms ON fts_cases USING gin (terms) WITH (gin_pending_list_limit = 512);
-- SQLite only: CREATE TABLE fts_cases (id INTEGER PRIMARY KEY, case_number TEXT NOT NULL UNIQUE);
-- SQLite only: CREATE VIRTUAL TABLE fts_terms USING fts5(terms, content = '', detail = none, tokenize = ascii);

-- Programs of earlier schemas would keep neither the counts nor the index.
UPDATE settings SET value = '70' WHERE id = 'schema.oldest';
