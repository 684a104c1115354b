// Package registerstore reads registers (台账), the tables that cases fill, and imports rows into them. The entries that
// cases write come from package projection. Begin with [Reader.RegisterRows].
package registerstore

import (
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// Reader has the methods that only read.
type Reader struct {
	db   *db.Reader
	core *store.Reader
}

// NewReader returns the reader on the core's database.
func NewReader(core *store.Reader) *Reader {
	return &Reader{db: core.ReadDB(), core: core}
}

// Store reads and writes.
type Store struct {
	*Reader
	db   *db.DB
	core *store.Store
}

// New returns the store on the core's database.
func New(core *store.Store) *Store {
	return &Store{Reader: NewReader(core.Reader()), db: core.DB(), core: core}
}
