package store

import (
	"context"

	"gongzhi/internal/store/db"
)

// Setup returns the version of the schema and the database's durability settings.
func (s *Store) Setup(ctx context.Context) (db.Setup, error) { return s.db.Setup(ctx) }
