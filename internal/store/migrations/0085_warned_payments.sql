-- +goose Up

-- The payments that went ahead despite a warning. They come from commands and contract books, so this is no projection.
CREATE TABLE warned_payments (
    source      TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    case_number TEXT COLLATE "C" NOT NULL, -- empty for a contract without a case
    day         BIGINT NOT NULL,           -- counted from 1 January 1970
    body        TEXT COLLATE "C" NOT NULL
);
CREATE INDEX warned_payments_case ON warned_payments (case_number, day);
CREATE INDEX warned_payments_day ON warned_payments (day, case_number);
