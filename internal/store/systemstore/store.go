// Package systemstore persists service accounts (对接系统), their tokens, their subscriptions to events, the queue of
// pushes, and the connections through which cases call other systems.
package systemstore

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
	s := &Store{Reader: &Reader{db: core.ReadDB(), core: core.Reader()}, db: core.DB(), core: core}
	core.RegisterPersonal("subscriptions", store.Personal{
		Sealed: []rolls.Column{
			core.EncryptedColumn("事件订阅的地址和密钥", "subscriptions", "target",
				store.ByKey(subscriptionOwner), "id"),
		},
	})
	core.RegisterPersonal("connections", store.Personal{
		Sealed: []rolls.Column{
			core.EncryptedColumn("外部系统的地址和密钥", "connections", "endpoint", store.ByKey(connectionOwner), "id"),
		},
	})
	return s
}
