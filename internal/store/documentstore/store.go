// Package documentstore persists the districts' document templates (文书模板) and the numbers that documents have
// taken (发文字号).
package documentstore

import (
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// Reader has the methods that only read.
type Reader struct {
	db *db.Reader
}

// Store reads and writes.
type Store struct {
	*Reader
	db *db.DB
}

// New returns the store on the core's database.
func New(core *store.Store) *Store {
	return &Store{Reader: &Reader{db: core.ReadDB()}, db: core.DB()}
}
