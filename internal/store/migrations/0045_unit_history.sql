-- +goose Up

-- name is what screens and papers show. Where it is qualified because of a namesake, own_name is the name as entered.
ALTER TABLE units ADD COLUMN own_name TEXT COLLATE "C" NOT NULL DEFAULT '';
-- Earlier names and paths, as JSON.
ALTER TABLE units ADD COLUMN former TEXT COLLATE "C" NOT NULL DEFAULT '';
ALTER TABLE units ADD COLUMN merged_into TEXT COLLATE "C" NOT NULL DEFAULT '';
-- A street that was its own district before it joined one.
ALTER TABLE units ADD COLUMN joined BOOLEAN NOT NULL DEFAULT FALSE;
CREATE INDEX users_name ON users (name);

-- A street without a district is its own.
UPDATE units SET district = coalesce((SELECT min(street.code) FROM units AS street
  WHERE street.level = 'street' AND substr(units.path, 1, length(street.path)) = street.path), '') WHERE district = '';

UPDATE units SET own_name = name
  WHERE EXISTS (SELECT 1 FROM units AS twin WHERE twin.district = units.district AND twin.name = units.name AND twin.code <> units.code);
UPDATE units SET name = CASE
  WHEN parent = '' OR EXISTS (SELECT 1 FROM units AS twin WHERE twin.parent = units.parent AND twin.own_name = units.own_name AND twin.code <> units.code)
  THEN own_name || '（' || code || '）'
  ELSE coalesce((SELECT replace(coalesce(nullif(above.own_name, ''), above.name), '办事处', '') FROM units AS above WHERE above.code = units.parent), '') || own_name
  END WHERE own_name <> '';
