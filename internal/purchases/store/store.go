// Package store persists purchases: suppliers, their encrypted offers and letters, and contracts with their append-only
// entries. It has no key for offers.
package store

import (
	"gorm.io/gorm"

	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/purchases/contracts"
	core "gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

var (
	_ bidding.Store   = (*Store)(nil)
	_ contracts.Store = (*Store)(nil)
)

// Store reads and writes suppliers, offers and contracts.
type Store struct {
	*Reader
	*Writer
}

// Reader has the methods that only read.
type Reader struct {
	db   *db.Reader
	safe *rolls.Safe
}

// Writer has the methods that write.
type Writer struct {
	db   *db.DB
	safe *rolls.Safe
}

// NewReader returns a read-only purchases store that uses the database connections and keys of the core store's reader.
func NewReader(r *core.Reader) *Reader {
	return &Reader{db: r.ReadDB(), safe: r.Rolls()}
}

// New returns the store on the core's database, and registers its personal data with the core.
func New(s *core.Store) *Store {
	w := &Writer{db: s.DB(), safe: s.Rolls()}
	s.RegisterPersonal("purchases", core.Personal{
		Rolls:      gorm.Expr("SELECT '" + suppliersRoll + "'"),
		SealFormer: w.encryptOldSuppliers,
		Sealed:     encryptedColumns(s.Rolls()),
	})
	return &Store{NewReader(s.Reader()), w}
}
