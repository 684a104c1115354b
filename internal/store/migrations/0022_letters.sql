-- +goose Up

-- Letters of suppliers (来函) about a purchase: 询问 and 质疑, until the buyer registers them as cases.
CREATE TABLE supplier_letters (
    id          TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    case_number TEXT COLLATE "C" NOT NULL,
    supplier    TEXT COLLATE "C" NOT NULL REFERENCES suppliers (id),
    about       TEXT COLLATE "C" NOT NULL,
    points      TEXT COLLATE "C" NOT NULL,
    at          BIGINT NOT NULL
);

CREATE INDEX supplier_letters_case ON supplier_letters (case_number, at);
