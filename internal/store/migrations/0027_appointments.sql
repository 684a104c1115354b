-- +goose Up

-- What waits for a second person is about an incident, or gives somebody a post: then it has no incident, and the area says who sees it.
ALTER TABLE proposals RENAME TO former_proposals;
DROP INDEX proposals_state;
CREATE TABLE proposals (
    id       TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    incident TEXT COLLATE "C" REFERENCES incidents (id),
    area     TEXT COLLATE "C" NOT NULL,
    state    TEXT COLLATE "C" NOT NULL CHECK (state IN ('pending', 'confirmed', 'declined')),
    by_user  TEXT COLLATE "C" NOT NULL,
    second   TEXT COLLATE "C" NOT NULL CHECK (second <> by_user),
    at       BIGINT NOT NULL,
    body     TEXT COLLATE "C" NOT NULL,
    request  TEXT COLLATE "C" NOT NULL
);
INSERT INTO proposals (id, incident, area, state, by_user, second, at, body, request)
    SELECT id, incident, '', state, by_user, second, at, body, request FROM former_proposals;
DROP TABLE former_proposals;
CREATE INDEX proposals_state ON proposals (state, at, id);
