package store

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongzhi/internal/personal"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/rolls"
)

// Personal has the hooks with which the core encrypts and erases the personal data in a feature's tables, such as its
// rolls (voter lists). The hooks run in the caller's transaction. Rolls that no registered feature owns are left alone:
// they are marked neither encrypted nor erased.
type Personal struct {
	// Rolls is a query for the names of the feature's rolls: case numbers, or a fixed name.
	Rolls clause.Expr
	// SealFormer encrypts a roll that an early release stored in plain text.
	SealFormer func(tx *gorm.DB, roll string) error
	// SealPlain encrypts other rows that an early release stored in plain text. It may be nil.
	SealPlain func(ctx context.Context) error
	// Sealed are the columns that are encrypted again when a key is retired.
	Sealed []rolls.Column
	// Erase deletes a part of a case's roll when its retention period is over. It has an entry for each part
	// that the rolls have.
	Erase map[personal.Part]func(tx *gorm.DB, number string) error
}

// personalRegistry holds the Personal of each feature, by its name.
type personalRegistry struct {
	mu  sync.Mutex
	all map[string]Personal
}

// RegisterPersonal sets the hooks that encrypt and erase a feature's personal data. Call it before EncryptWith.
func (s *Store) RegisterPersonal(feature string, p Personal) {
	s.personal.mu.Lock()
	defer s.personal.mu.Unlock()
	if s.personal.all == nil {
		s.personal.all = map[string]Personal{}
	}
	s.personal.all[feature] = p
}

// hooks returns the hooks of all features, sorted by feature.
func (r *personalRegistry) hooks() []Personal {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slicex.Map(slices.Sorted(maps.Keys(r.all)), func(name string) Personal { return r.all[name] })
}

// withRolls returns the hooks of the features that have rolls, which are those that set SealFormer.
func (r *personalRegistry) withRolls() []Personal {
	return slices.DeleteFunc(r.hooks(), func(p Personal) bool { return p.SealFormer == nil })
}

// withPart returns the hooks of the features that can erase the given part of personal data.
func (r *personalRegistry) withPart(part personal.Part) []Personal {
	return slices.DeleteFunc(r.hooks(), func(p Personal) bool { return p.Erase[part] == nil })
}

// RollsWith returns a query for the names of all rolls that have a part of personal data.
func (r *Reader) RollsWith(part personal.Part) clause.Expr { return rollsOf(r.personal.withPart(part)) }

// rollsOf returns a query for the names of all rolls of the given features.
func rollsOf(hooks []Personal) clause.Expr {
	all := gorm.Expr("SELECT number FROM cases WHERE 1 = 0")
	for _, p := range hooks {
		all = gorm.Expr("? UNION ?", all, p.Rolls)
	}
	return all
}

// encryptLegacyRoll calls every feature's hook that encrypts a roll which an early release stored in plain text.
func (r *personalRegistry) encryptLegacyRoll(tx *gorm.DB, roll string) (err error) {
	for _, p := range r.withRolls() {
		err = errors.Join(err, p.SealFormer(tx, roll))
	}
	return err
}

// ErasePersonal calls every feature's hook that deletes one part of a case's roll.
func (s *Store) ErasePersonal(tx *gorm.DB, number string, part personal.Part) (err error) {
	for _, p := range s.personal.withPart(part) {
		err = errors.Join(err, p.Erase[part](tx, number))
	}
	return err
}
