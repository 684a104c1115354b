-- +goose Up

-- Who alone created an account, or reset its password or second factor. Times are case time; 0: not yet.
CREATE TABLE account_controls (
    id       TEXT COLLATE "C" NOT NULL PRIMARY KEY,
    user_id  TEXT COLLATE "C" NOT NULL,
    by_user  TEXT COLLATE "C" NOT NULL,
    kind     TEXT COLLATE "C" NOT NULL,
    at       BIGINT NOT NULL,
    claimed  BIGINT NOT NULL,
    cleared  BIGINT NOT NULL,
    verifier TEXT COLLATE "C" NOT NULL,
    anchor   TEXT COLLATE "C" NOT NULL
);
CREATE INDEX account_controls_user ON account_controls (user_id);

-- The two-person steps of cases in which such an account was used.
CREATE TABLE control_marks (
    case_number TEXT COLLATE "C" NOT NULL,
    step        TEXT COLLATE "C" NOT NULL,
    control     TEXT COLLATE "C" NOT NULL,
    shared      BOOLEAN NOT NULL,
    PRIMARY KEY (case_number, step, control, shared)
);

-- The last 30 days of the audit log. The officers in office are trusted.
INSERT INTO account_controls (id, user_id, by_user, kind, at, claimed, cleared, verifier, anchor)
SELECT 'deed-' || CAST(d.seq AS TEXT), d.thing, d.by_user,
    CASE d.what WHEN '新建账号' THEN 'created' WHEN '重置密码' THEN 'password' ELSE 'factor' END, d.at,
    CASE d.what WHEN '清除动态口令' THEN d.at ELSE COALESCE((SELECT MIN(own.at) FROM deeds own
        WHERE own.thing = d.thing AND own.seq > d.seq AND own.what IN ('修改自己的密码', '绑定统一身份认证')), 0) END,
    0, '', ''
FROM deeds d
WHERE d.kind = 'account' AND d.what IN ('新建账号', '重置密码', '清除动态口令') AND d.by_user <> '' AND d.by_user <> d.thing
    AND d.at > (SELECT MAX(at) FROM deeds) - 2592000000000
    AND NOT EXISTS (SELECT 1 FROM posts WHERE posts.user_id = d.thing AND posts.role IN ('admin', 'operator', 'auditor'));
