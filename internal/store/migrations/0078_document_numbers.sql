-- +goose Up

-- The numbers (发文字号) that documents have taken when they were first produced. None ever changes.
CREATE TABLE document_numbers (
    case_number TEXT COLLATE "C" NOT NULL, -- empty for a notice outside a case
    kind        TEXT COLLATE "C" NOT NULL,
    document    TEXT COLLATE "C" NOT NULL,
    number      TEXT NOT NULL,
    PRIMARY KEY (case_number, kind, document)
);
