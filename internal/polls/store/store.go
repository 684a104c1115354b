// Package store persists polls (表决): rolls, ballots, running totals, objections and checkpoints. Its tables are
// written directly; they are not projections of the event log.
package store

import (
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/personal"
	"gongzhi/internal/platform/groupcommit"
	"gongzhi/internal/polls/ballot"
	core "gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/querystore"
	"gongzhi/internal/store/rolls"
)

var _ ballot.Store = (*Store)(nil)

// Store reads and writes polls.
type Store struct {
	*Reader
	*Writer
}

// Reader has the methods that only read.
type Reader struct {
	db      *db.Reader
	cases   *querystore.Reader
	rolls   *rolls.Safe
	lookups *groupcommit.Writer[*codeLookup]
}

// Writer has the methods that write.
type Writer struct {
	db    *db.DB
	rolls *rolls.Safe
	now   func() time.Time // engine time
}

// NewReader returns a Reader of polls that shares the database connections of the core store's reader r.
func NewReader(r *core.Reader) *Reader {
	return &Reader{
		db:      r.ReadDB(),
		cases:   querystore.NewReader(r),
		rolls:   r.Rolls(),
		lookups: newCodeLookups(r.ReadDB()),
	}
}

// New returns the store on the core's database, and registers its personal data and voters with the core.
func New(s *core.Store) *Store {
	w := &Writer{db: s.DB(), rolls: s.Rolls(), now: s.EngineTime}
	r := NewReader(s.Reader())
	s.RegisterPersonal("polls", core.Personal{
		Rolls:      gorm.Expr("SELECT number FROM polls"),
		SealFormer: w.encryptLegacyData,
		Sealed:     encryptedColumns(s.Rolls()),
		Erase: map[personal.Part]func(*gorm.DB, string) error{
			personal.Phones: w.erasePhones,
			personal.Names:  w.eraseNames,
		},
	})
	s.SetVoterReach(r.reachVoters)
	return &Store{r, w}
}
