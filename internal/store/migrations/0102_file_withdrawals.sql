-- +goose Up

-- The files that were taken off the public pages. No event records that, so this is no projection. The key is that of
-- the upload, which all its copies share. owed is true while a replacement has to be published.
CREATE TABLE file_withdrawals (
    sha256      TEXT COLLATE "C" NOT NULL,
    uploaded_at BIGINT NOT NULL,
    case_number TEXT COLLATE "C" NOT NULL,
    owed        BOOLEAN NOT NULL,
    body        TEXT COLLATE "C" NOT NULL,
    PRIMARY KEY (sha256, uploaded_at)
);
CREATE INDEX file_withdrawals_owed ON file_withdrawals (case_number) WHERE owed;
