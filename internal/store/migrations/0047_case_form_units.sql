-- +goose Up

-- The units that a case's current form names, without its private fields. Their names can change, so a search looks them up. A projection,
-- filled in together with case_words.
CREATE TABLE case_form_units (
    case_number TEXT COLLATE "C" NOT NULL,
    unit        TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (case_number, unit)
);

DELETE FROM case_words;
