-- +goose Up

-- What is done outside of cases (管理记录): who, in which post, what, to whom, from where. It only grows.
CREATE TABLE deeds (
    seq     BIGINT NOT NULL PRIMARY KEY,
    at      BIGINT NOT NULL,           -- case time
    kind    TEXT COLLATE "C" NOT NULL,
    by_user TEXT COLLATE "C" NOT NULL, -- empty: nobody was signed in, or the program itself
    by_name TEXT COLLATE "C" NOT NULL,
    unit    TEXT COLLATE "C" NOT NULL,
    role    TEXT COLLATE "C" NOT NULL,
    post    TEXT COLLATE "C" NOT NULL,
    address TEXT COLLATE "C" NOT NULL,
    what    TEXT COLLATE "C" NOT NULL,
    thing   TEXT COLLATE "C" NOT NULL,
    name    TEXT COLLATE "C" NOT NULL,
    area    TEXT COLLATE "C" NOT NULL, -- path of the unit that it concerns; /: all
    changes TEXT COLLATE "C" NOT NULL,
    prev    TEXT COLLATE "C" NOT NULL,
    hash    TEXT COLLATE "C" NOT NULL
);
CREATE INDEX deeds_thing ON deeds (thing, seq);

-- Where the chain ends, and where it begins: the oldest deeds are removed after a time, and the hash of the last of them is kept.
CREATE TABLE deed_chain (
    id     BIGINT NOT NULL PRIMARY KEY CHECK (id = 1),
    head   BIGINT NOT NULL,
    hash   TEXT COLLATE "C" NOT NULL,
    gone   BIGINT NOT NULL,
    anchor TEXT COLLATE "C" NOT NULL
);
INSERT INTO deed_chain (id, head, hash, gone, anchor) VALUES (1, 0, '', 0, '');

-- The unit whose administrators look after an account that holds no post: where it had its last one, or where whoever made it was.
ALTER TABLE users ADD COLUMN home TEXT COLLATE "C" NOT NULL DEFAULT '';
UPDATE users SET home = COALESCE((SELECT unit FROM posts WHERE user_id = users.id ORDER BY from_day DESC, id DESC LIMIT 1), '');
