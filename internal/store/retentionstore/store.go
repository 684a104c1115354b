// Package retentionstore erases the personal data of cases when its retention period is over, and keeps the holds that
// suspend the erasure. Begin with [Store.EraseExpired].
package retentionstore

import (
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// Reader has the methods that only read.
type Reader struct {
	db   *db.Reader
	core *store.Reader
}

// Store reads and writes.
type Store struct {
	*Reader
	db   *db.DB
	core *store.Store
}

// New returns the store on the core's database.
func New(core *store.Store) *Store {
	return &Store{Reader: &Reader{db: core.ReadDB(), core: core.Reader()}, db: core.DB(), core: core}
}
