package db

import (
	"database/sql"
	"errors"
	"iter"
	"math/bits"
	"slices"
	"strings"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"
)

// The statements that run for every answer are SQL text: GORM's clause building and reflection caused two thirds of an
// answer's garbage. GORM still opens the transactions, numbers the placeholders, and handles the other tables.

// Tuples are the rows behind VALUES: one question mark stands for all of them.
type Tuples [][]any

// Build writes the rows as comma-separated tuples of bound values. It implements clause.Expression.
func (t Tuples) Build(b clause.Builder) {
	for i, row := range t {
		if i > 0 {
			_ = b.WriteByte(',')
		}
		b.AddVar(b, row)
	}
}

// maxTuples is how many rows are written with one statement: both databases bound how many values a statement may have.
const maxTuples = 64

// Insert adds the statement text to the script once for each batch of rows. Its only question mark stands for
// the rows' values.
func Insert[R any](script *Script, text string, rows []R, values func(R) []any) error {
	for piece := range Pieces(rows) {
		list := Tuples(Map(piece, values))
		if err := script.Add(text, list); err != nil {
			return err
		}
	}
	return nil
}

// Pieces splits a list into pieces whose lengths are powers of two up to maxTuples, so that few statements
// need to be prepared.
func Pieces[L ~[]R, R any](rows L) iter.Seq[L] {
	return func(yield func(L) bool) {
		for len(rows) > 0 {
			n := min(1<<(bits.Len(uint(len(rows)))-1), maxTuples)
			if !yield(rows[:n]) {
				return
			}
			rows = rows[n:]
		}
	}
}

// Padded repeats the last element until the list's length is a power of two, which keeps prepared statements few. Use
// it only where duplicates are harmless: keys to look for, rows to join.
func Padded[L ~[]R, R any](list L) L {
	list = slices.Clone(list)
	for len(list)&(len(list)-1) != 0 {
		list = append(list, list[len(list)-1])
	}
	return list
}

// Each runs a statement and calls scan for every row.
func Each(tx *gorm.DB, scan func(*sql.Rows) error, text string, args []any) (err error) {
	rows, err := tx.Raw(text, args...).Rows()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, rows.Close()) }()
	for rows.Next() {
		if err := scan(rows); err != nil {
			return err
		}
	}
	return rows.Err()
}

// Repeated returns a piece of SQL n times, separated by commas.
func Repeated(piece string, n int) string {
	return strings.TrimSuffix(strings.Repeat(piece+", ", n), ", ")
}
