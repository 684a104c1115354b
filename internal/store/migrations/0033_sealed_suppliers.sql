-- +goose Up

-- Whom one reaches at a supplier is sealed as the people on rolls are; see 0029.
INSERT INTO unsealed_rolls (roll) SELECT 'suppliers' WHERE EXISTS (SELECT 1 FROM suppliers);
INSERT INTO unsealed_rolls (roll) SELECT '' WHERE EXISTS (SELECT 1 FROM suppliers) ON CONFLICT DO NOTHING;
