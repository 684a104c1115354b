// Package feedbackstore persists complaints and suggestions (投诉建议) and their answers. Their texts are encrypted.
package feedbackstore

import (
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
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

// New returns the store on the core's database, and registers its encrypted columns with the core.
func New(core *store.Store) *Store {
	core.RegisterPersonal("feedback", store.Personal{
		Sealed: []rolls.Column{
			core.EncryptedColumn("投诉建议", "feedback", "body", store.ByKey(feedbackOwner), "id"),
			core.EncryptedColumn("投诉建议", "feedback", "answer", store.ByKey(feedbackAnswerOwner), "id"),
		},
	})
	return &Store{Reader: &Reader{db: core.ReadDB(), core: core.Reader()}, db: core.DB(), core: core}
}
