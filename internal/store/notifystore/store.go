// Package notifystore turns the messages of the outbox into deliveries, and persists these with the preferences,
// templates and channels that they follow. The outbox itself belongs to package store, because it is written in the
// transaction of each cause.
package notifystore

import (
	"sync/atomic"
	"time"

	"gongzhi/internal/store"
	"gongzhi/internal/store/awaitedstore"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/peoplestore"
	"gongzhi/internal/store/rolls"
)

// Reader has the methods that only read.
type Reader struct {
	db      *db.Reader
	core    *store.Reader
	people  *peoplestore.Reader
	awaited *awaitedstore.Reader
}

// Store reads and writes.
type Store struct {
	*Reader
	db   *db.DB
	core *store.Store

	pruned atomic.Pointer[time.Time] // when PruneMessages last left nothing to delete
}

// New returns the store on the core's database, and registers its encrypted columns with the core.
func New(core *store.Store, people *peoplestore.Reader) *Store {
	r := &Reader{db: core.ReadDB(), core: core.Reader(), people: people, awaited: awaitedstore.NewReader(core.Reader())}
	s := &Store{Reader: r, db: core.DB(), core: core}

	core.RegisterPersonal("notifications", store.Personal{
		SealPlain: s.encryptPlainChoices,
		Sealed: []rolls.Column{
			{
				Title: "通知地址和机器人",
				Table: "notify_choices",
				Name:  "body",
				Key:   []string{"user_id"},
				Renew: s.reencryptChoice,
			},
		},
	})
	return s
}
