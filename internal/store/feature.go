package store

import (
	"errors"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/rolls"
	"gongzhi/internal/store/unittable"
	"gongzhi/internal/store/visibility"
)

// This file is what the stores below this package and those of the features (internal/*/store) build on.

// ReadDB returns the read-only connections.
func (r *Reader) ReadDB() *db.Reader { return r.db }

// DB returns the database, for reads and writes.
func (s *Store) DB() *db.DB { return s.db }

// Rolls returns the keys that encrypt the people on rolls.
func (r *Reader) Rolls() *rolls.Safe { return r.safe }

// EngineTime returns the machine's time, as opposed to case time.
func (s *Store) EngineTime() time.Time { return s.now() }

// FilterCases limits q to the rows of table whose cases a scope sees; table needs the columns "number" and "unit". A
// unit, if given, selects that unit and those below it. A text, if given, is searched as by SearchCases.
func FilterCases(q *gorm.DB, s record.Scope, table, unit, text string) *gorm.DB {
	q = visibility.LimitToScope(q, s, table, "number")
	if unit != "" {
		q = q.Where("unit IN (?)", unittable.Below(q, unit))
	}
	if text != "" {
		q = q.Where(
			"EXISTS (?)",
			SearchCases(
				db.Fresh(q).Table(projection.CasesTable).Select("1").Where("cases.number = "+table+".number"),
				text,
			),
		)
	}
	return q
}

// Vault returns the vault that encrypts single values. It is nil before Unlock.
func (r *Reader) Vault() *Vault { return r.vault }

// VisibleCases returns the SQL condition that a scope sees the case whose number is in a column of a table.
func VisibleCases(s record.Scope, table, column string) clause.Expr {
	c := visibility.To(s, table, column)
	return gorm.Expr(c.SQL(), c.Args()...)
}

// ReadCases returns some cases as their rows store them, by number. It checks no scope, and leaves out unknown cases.
// It also leaves out damaged ones, and names them in an error beside the others.
func ReadCases(tx *gorm.DB, numbers []string) (map[string]record.Case, error) {
	all := make(map[string]record.Case, len(numbers))
	var unread error
	for part := range slices.Chunk(numbers, projection.NumbersPerQuery) {
		cases, err := db.Gather(db.Fresh(tx), "cases", projection.ScanOfCase[record.Case],
			"SELECT number, body FROM cases WHERE number IN ?", db.Padded(part))
		if each.IgnoreBadItems(err) != nil {
			return nil, err
		}

		unread = errors.Join(unread, err)
		for _, c := range cases {
			all[c.Number] = c
		}
	}
	return all, unread
}

// Containing limits a query to rows whose search column contains every word of a text.
func Containing(q *gorm.DB, column, text string) *gorm.DB {
	for _, word := range record.SearchWords(text) {
		q = ContainingPhrase(q, column, word)
	}
	return q
}

// ContainingPhrase limits a query to rows whose search column contains a text, normalised or as typed: names, and rows
// of earlier releases, are stored in the character width in which they were written.
func ContainingPhrase(q *gorm.DB, column, text string) *gorm.DB {
	return db.Containing(q, column, record.NormalizeForSearch(text), text)
}
