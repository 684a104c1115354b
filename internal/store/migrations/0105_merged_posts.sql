-- A person holds a post once at a time. Overlapping terms of the same person, unit, role and custom post become one.

-- +goose Up

-- The ids of the terms that were merged into the term kept. Sessions, proposals and batches may still name them.
CREATE TABLE merged_posts (
    id    TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    kept  TEXT COLLATE "C" NOT NULL,
    ended TEXT COLLATE "C" NOT NULL -- the term's last day, if the kept one goes on and nobody has confirmed that
);
CREATE INDEX merged_posts_kept ON merged_posts (kept);

-- A run is a chain of overlapping terms, of which the one that ends last is kept. A term that was ended before its
-- first day counts with that day. The copies in merged units form their own runs.
INSERT INTO merged_posts (id, kept, ended)
WITH terms AS (
    SELECT id, user_id, unit, role, custom, from_day, to_day, id LIKE 'inherited-%' AS inherited,
        CASE WHEN to_day = '' THEN '9999-12-31' WHEN to_day < from_day THEN from_day ELSE to_day END AS last_day
    FROM posts WHERE user_id IS NOT NULL
), marked AS (
    SELECT terms.*, CASE WHEN from_day <= max(last_day) OVER (
        PARTITION BY user_id, unit, role, custom, inherited ORDER BY from_day, id
        ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING
    ) THEN 0 ELSE 1 END AS begins_run
    FROM terms
), runs AS (
    SELECT marked.*,
        sum(begins_run) OVER (PARTITION BY user_id, unit, role, custom, inherited ORDER BY from_day, id) AS run
    FROM marked
), chosen AS (
    SELECT id, to_day, first_value(id) OVER longest AS kept, first_value(to_day) OVER longest AS kept_to
    FROM runs
    WINDOW longest AS (
        PARTITION BY user_id, unit, role, custom, inherited, run ORDER BY to_day = '' DESC, to_day DESC, from_day, id
    )
)
SELECT id, kept, CASE WHEN to_day = kept_to THEN '' ELSE to_day END FROM chosen WHERE id <> kept;

UPDATE posts SET from_day = (
    SELECT min(term.from_day) FROM posts AS term
    WHERE term.id = posts.id OR term.id IN (SELECT id FROM merged_posts WHERE kept = posts.id)
) WHERE id IN (SELECT kept FROM merged_posts);

-- A kept term without office and superior takes those of a merged term that has not ended.
WITH placed AS (
    SELECT merged_posts.kept, term.id, term.office, term.heads_office, term.superior
    FROM merged_posts JOIN posts AS term ON term.id = merged_posts.id
    WHERE term.office || term.superior <> '' AND (term.to_day = '' OR term.to_day > CAST(CURRENT_DATE AS TEXT))
)
UPDATE posts SET (office, heads_office, superior) = (
    SELECT office, heads_office, superior FROM placed WHERE placed.kept = posts.id ORDER BY placed.id LIMIT 1
) WHERE office || superior = '' AND id IN (SELECT kept FROM placed);

DELETE FROM posts WHERE id IN (SELECT id FROM merged_posts);
