// Package peoplestore stores accounts with their sessions and credentials, posts (a user's role in a unit) and
// delegations. It also finds the posts or people who must act in a stage of a case.
package peoplestore

import (
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
	"gongzhi/internal/store/systemstore"
)

// Reader has the methods that only read.
type Reader struct {
	db      *db.Reader
	core    *store.Reader
	systems *systemstore.Reader
}

// Store reads and writes.
type Store struct {
	*Reader
	db   *db.DB
	core *store.Store
}

// New returns the store on the core's database, and registers its encrypted columns with the core.
func New(core *store.Store, systems *systemstore.Reader) *Store {
	s := &Store{Reader: &Reader{db: core.ReadDB(), core: core.Reader(), systems: systems}, db: core.DB(), core: core}
	core.RegisterPersonal("people", store.Personal{
		Sealed: []rolls.Column{
			core.EncryptedColumn("动态口令", "factors", "secret", store.ByKey(factorOwner), "user_id"),
			core.EncryptedColumn("动态口令", "factors", "prepared", store.ByKey(factorOwner), "user_id"),
			core.EncryptedColumn("工作人员的手机和邮箱", "contacts", "addresses", store.ByKey(contactOwner), "user_id"),
		},
	})
	return s
}
