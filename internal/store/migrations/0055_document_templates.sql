-- +goose Up

-- The versions of each district's Word templates. A version without content goes back to the built-in template. None ever changes.
CREATE TABLE document_templates (
    district TEXT COLLATE "C" NOT NULL,
    kind     TEXT COLLATE "C" NOT NULL,
    version  BIGINT NOT NULL,
    name     TEXT NOT NULL,
    by_name  TEXT NOT NULL,
    at       BIGINT NOT NULL,
    content  BYTEA,
    PRIMARY KEY (district, kind, version)
);
