// Package systemstore persists service accounts (对接系统), their tokens, their subscriptions to events and the queue of pushes.
package systemstore

import (
	"gongzhi/store"
	"gongzhi/store/db"
	"gongzhi/store/rolls"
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
	s := &Store{Reader: &Reader{db: core.ReadDB(), core: core.Reader()}, db: core.DB(), core: core}
	core.RegisterPersonal("subscriptions", store.Personal{Sealed: []rolls.Column{
		core.EncryptedColumn("事件订阅的地址和密钥", "subscriptions", "target", store.ByKey(subscriptionOwner), "id"),
	}})
	return s
}
