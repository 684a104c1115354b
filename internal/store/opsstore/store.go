// Package opsstore persists what operators work with (运行监控): incidents, faults of activities, batches, saved views,
// and the proposals that wait for a second person.
package opsstore

import (
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/peoplestore"
)

// Reader has the methods that only read.
type Reader struct {
	db *db.Reader
}

// Store reads and writes.
type Store struct {
	*Reader
	db     *db.DB
	core   *store.Store
	people *peoplestore.Store
}

// New returns the store on the core's database.
func New(core *store.Store, people *peoplestore.Store) *Store {
	return &Store{Reader: &Reader{db: core.ReadDB()}, db: core.DB(), core: core, people: people}
}
