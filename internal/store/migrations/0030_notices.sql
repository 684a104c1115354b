-- +goose Up

-- Which version of the notice about personal data (个人信息告知) somebody was shown before; 0: none, as on paper and in former times.
ALTER TABLE poll_leaves ADD COLUMN notice BIGINT NOT NULL DEFAULT 0;
ALTER TABLE suppliers ADD COLUMN notice BIGINT NOT NULL DEFAULT 0;
ALTER TABLE users ADD COLUMN notice BIGINT NOT NULL DEFAULT 0;
