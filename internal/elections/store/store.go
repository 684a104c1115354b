// Package store persists elections: voters' rolls (选民名单) in all versions, ballots with their count sheets (计票),
// and committees' terms. No table links a voter to a choice.
package store

import (
	"gorm.io/gorm"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/personal"
	"gongzhi/internal/procedure"
	core "gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

var (
	_ count.Store      = (*Store)(nil)
	_ electorate.Store = (*Store)(nil)
)

// Store reads and writes elections.
type Store struct {
	*Reader
	*Writer
}

// Reader has the methods that only read.
type Reader struct {
	db    *db.Reader
	core  *core.Reader
	rolls *rolls.Safe
	hooks map[procedure.Kind]elections.Hooks
}

// Writer has the methods that write.
type Writer struct {
	db    *db.DB
	rolls *rolls.Safe
}

// New returns a store on s's database, and registers with s how to encrypt and erase rolls. hooks are used only for
// committees' terms.
func New(s *core.Store, hooks map[procedure.Kind]elections.Hooks) *Store {
	w := &Writer{db: s.DB(), rolls: s.Rolls()}
	s.RegisterPersonal("elections", core.Personal{
		Rolls:      gorm.Expr("SELECT case_number FROM electorates"),
		SealFormer: w.encryptFormerRoll,
		Sealed:     encryptedColumns(s.Rolls()),
		Erase:      map[personal.Part]func(*gorm.DB, string) error{personal.Names: w.eraseNames},
	})
	r := s.Reader()
	return &Store{&Reader{db: r.ReadDB(), core: r, rolls: r.Rolls(), hooks: hooks}, w}
}
