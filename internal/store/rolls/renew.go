package rolls

import (
	"context"
	"database/sql"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongzhi/internal/platform/seal"
	"gongzhi/internal/store/db"
)

// Column is a column whose values depend on a key of the installation's ring. Every such column is declared, so that a
// key can be retired.
type Column struct {
	Title       string // for the operator
	Table, Name string
	Key         []string // the primary key
	With        []string // further columns that Renew needs
	// Renew returns a value encrypted with the current key, and the age of the stored one. row has Key and
	// then With, as text.
	Renew func(row []string, value string) (string, seal.Age)
}

// Column describes, for re-encryption, a table's column "body", which holds results of Roll.Seal. key lists the primary
// key's columns, the first of which holds the roll's name. whose computes, from a row's key values, the row identifier
// that was passed to Seal.
func (s *Safe) Column(title, table string, key []string, whose func(key []string) string) Column {
	return Column{
		Title: title,
		Table: table,
		Name:  "body",
		Key:   key,
		Renew: func(row []string, value string) (string, seal.Age) {
			return s.NamedRoll(row[0]).Renew(whose(row), value)
		},
	}
}

// TextsColumn returns the Column for the encrypted search texts of all rolls, so that key retirement re-encrypts them.
func (s *Safe) TextsColumn() Column {
	return s.Column("名单的检索内容", textsRow{}.TableName(), []string{"roll", "part"}, func(key []string) string {
		return "texts " + key[1]
	})
}

// Renew re-encrypts a result of Seal with the current key, and says whether it was under that key, a former
// one, or unreadable.
func (r Roll) Renew(whose, sealed string) (string, seal.Age) { return r.lock.Renew(whose, sealed) }

// RenewAgent is Renew for a result of EncryptAgent.
func (r Roll) RenewAgent(sealed string) (string, seal.Age) {
	name, err := r.DecryptAgent(sealed)
	if err != nil {
		return sealed, seal.Unreadable
	}
	return Renewed(sealed, r.EncryptAgent(name))
}

// Renewed returns current, the value as the current key encodes it, with the age of stored: Current if both are
// equal, else Former.
func Renewed(stored, current string) (string, seal.Age) {
	if stored == current {
		return current, seal.Current
	}
	return current, seal.Former
}

// Age says under which key a value is. The stores of features, which do not import seal, use it by this name.
type Age = seal.Age

// Unreadable is the age of a value that no key opens.
const Unreadable = seal.Unreadable

// Tally counts the values of a column that are not encrypted with the current key.
type Tally struct{ Former, Unreadable int }

// renewBatch is the number of rows that are read, and written, at once.
const renewBatch = 200

// staleValue is a value under a former key and its replacement, in the types of the driver.
type staleValue struct {
	key           []any
	stored, fresh any
}

// Count counts the column's values that are unreadable or under a former key. It changes nothing.
func (c Column) Count(ctx context.Context, d *db.DB) (Tally, error) {
	return c.eachStaleBatch(ctx, d, func([]staleValue) error { return nil })
}

// Rewrite re-encrypts the values under former keys, calls done with each batch's number of writes, and returns the
// tally from before. It skips rows that change meanwhile, so repeat it until Former is 0. It keeps no state: an
// interrupted run is run again.
func (c Column) Rewrite(ctx context.Context, d *db.DB, done func(values int)) (Tally, error) {
	return c.eachStaleBatch(ctx, d, func(batch []staleValue) error {
		began, written := time.Now(), 0 //gongzhi:wallclock it measures how long the database was held
		err := d.Transaction(ctx, func(tx *gorm.DB) error {
			written = 0
			for _, v := range batch {
				result := c.update(tx, d.Postgres(), v)
				if result.Error != nil {
					return result.Error
				}
				written += int(result.RowsAffected)
			}
			return nil
		})
		if err != nil {
			return fmt.Errorf("rewrite %s.%s: %w", c.Table, c.Name, err)
		}

		done(written)
		if !d.Postgres() { // SQLite has one writer, and those who wait for it only poll
			time.Sleep(min(time.Since(began), time.Second)) //gongzhi:wallclock as above
		}
		return nil
	})
}

// update replaces v.stored by v.fresh, unless the value has changed or, on PostgreSQL, its row is locked.
func (c Column) update(tx *gorm.DB, postgres bool, v staleValue) *gorm.DB {
	table, column := clause.Table{Name: c.Table}, clause.Column{Name: c.Name}
	unchanged := gorm.Expr("(?) = ? AND ? = ?", columnList(c.Key), v.key, column, v.stored)
	if postgres { // a transaction that never waits for a row cannot deadlock with a ballot's
		unchanged = gorm.Expr("(?) IN (SELECT ? FROM ? WHERE ? FOR NO KEY UPDATE SKIP LOCKED)",
			columnList(c.Key), columnList(c.Key), table, unchanged)
	}
	return tx.Exec("UPDATE ? SET ? = ? WHERE ?", table, column, v.fresh, unchanged)
}

func columnList(names []string) (list clause.CommaExpression) {
	for _, name := range names {
		list.Exprs = append(list.Exprs, gorm.Expr("?", clause.Column{Name: name}))
	}
	return list
}

// eachStaleBatch reads the column in the order of its key, and calls former with each batch of values that are
// under a former key.
func (c Column) eachStaleBatch(ctx context.Context, d *db.DB, former func([]staleValue) error) (t Tally, _ error) {
	key, columns := columnList(c.Key), slices.Concat(c.Key, c.With, []string{c.Name})
	var after []any
	for more := true; more; {
		next := gorm.Expr("? <> ''", clause.Column{Name: c.Name})
		if after != nil {
			next = gorm.Expr("? AND (?) > ?", next, key, after)
		}
		var batch []staleValue
		read := 0

		err := db.Each(d.Read(ctx), func(rows *sql.Rows) error {
			raw, texts, err := scanRow(rows, len(columns))
			if err != nil {
				return err
			}

			last := len(raw) - 1
			read, after = read+1, raw[:len(c.Key)]
			switch fresh, age := c.Renew(texts[:last], texts[last]); age {
			case seal.Former:
				v := staleValue{key: after, stored: raw[last], fresh: fresh}
				if _, binary := v.stored.([]byte); binary {
					v.fresh = []byte(fresh)
				}
				batch = append(batch, v)
			case seal.Unreadable:
				t.Unreadable++
			case seal.Current:
			}

			return nil
		}, "SELECT ? FROM ? WHERE ? ORDER BY ? LIMIT ?", []any{
			columnList(columns),
			clause.Table{Name: c.Table},
			next,
			key,
			renewBatch,
		})
		if err != nil {
			return t, fmt.Errorf("read %s.%s: %w", c.Table, c.Name, err)
		}

		t.Former += len(batch)
		if len(batch) > 0 {
			if err := former(batch); err != nil {
				return t, err
			}
		}

		more = read == renewBatch
	}

	return t, nil
}

// scanRow scans the n columns of the current row, and returns them both in the driver's types and as text.
func scanRow(rows *sql.Rows, n int) (raw []any, texts []string, _ error) {
	raw, texts = make([]any, n), make([]string, n)
	into := make([]any, n)
	for i := range raw {
		into[i] = &raw[i]
	}

	if err := rows.Scan(into...); err != nil {
		return nil, nil, err
	}

	for i, v := range raw {
		if b, binary := v.([]byte); binary {
			v = string(b)
		}
		texts[i] = fmt.Sprint(v)
	}

	return raw, texts, nil
}
