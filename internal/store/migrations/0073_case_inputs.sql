-- What the workflow of a case has received, from which it is rebuilt. A row is written with the first event that its inputs led to.

-- +goose Up
CREATE TABLE case_inputs (
    case_number TEXT COLLATE "C" NOT NULL,
    seq         BIGINT NOT NULL CHECK (seq > 0),
    body        TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (case_number, seq)
);

-- An earlier server would record events without their inputs.
UPDATE settings SET value = '73' WHERE id = 'schema.oldest';
