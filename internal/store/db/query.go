package db

import (
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"database/sql"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongzhi/internal/platform/each"
)

// MaxRune sorts after every character, so that the texts with a prefix p are those from p to p+MaxRune.
const MaxRune = '\U0010FFFF'

// Fresh returns a new query that uses the connection or transaction of tx, but none of its conditions.
func Fresh(tx *gorm.DB) *gorm.DB { return tx.Session(&gorm.Session{NewDB: true}) }

// BadRowError is the error of a row that cannot be decoded.
type BadRowError struct {
	Name  string // what an operator calls the row's owner, such as "办件 CG-2027-0001"
	Cause error
}

func (e *BadRowError) Error() string { return e.Name + "：" + e.Cause.Error() }
func (e *BadRowError) Unwrap() error { return e.Cause }

// Gather runs a query and returns the result of scan for each row. what names the rows in an error. If scan returns a
// *BadRowError for some rows, Gather returns the others, together with an *each.Error.
func Gather[V any](tx *gorm.DB, what string, scan func(*sql.Rows) (V, error), text string, args ...any) ([]V, error) {
	var list []V
	var unreadable each.Error
	err := Each(tx, func(rows *sql.Rows) error {
		v, err := scan(rows)
		if bad, isBad := errors.AsType[*BadRowError](err); isBad {
			unreadable.Add(bad.Name, bad.Cause)
			return nil
		}
		list = append(list, v)
		return err
	}, text, args)
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", what, err)
	}
	return list, unreadable.OrNil()
}

// ScanBody decodes a row whose only column is JSON.
func ScanBody[V any](rows *sql.Rows) (v V, err error) {
	var body sql.RawBytes
	if err := rows.Scan(&body); err != nil {
		return v, err
	}
	return v, json.Unmarshal(body, &v)
}

// ScanText reads a row whose only column is a text.
func ScanText(rows *sql.Rows) (text string, err error) {
	err = rows.Scan(&text)
	return text, err
}

// NewID returns id, or a random one if it is empty.
func NewID(id string) string { return cmp.Or(id, strings.ToLower(rand.Text())) }

// RequireRow refuses as Invalid, with code, unless a row of table has value in column. what names such a
// row for the user.
func RequireRow(tx *gorm.DB, table, column, value, code, what string) error {
	var n int64
	if err := tx.Table(table).Where(map[string]any{column: value}).Count(&n).Error; err != nil {
		return fmt.Errorf("look for %s: %w", column, err)
	}
	if n == 0 {
		return Invalid(code, "%s %.40q 不存在", what, value)
	}
	return nil
}

// Upsert inserts rows, or writes over those with the same key.
func Upsert[R any](tx *gorm.DB, rows []R, key ...string) error {
	if len(rows) == 0 {
		return nil
	}
	return Replace(tx, key...).CreateInBatches(rows, 100).Error
}

// Hash returns the SHA-256 of some bytes, in hex.
func Hash(b []byte) string {
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:])
}

// KeyOf derives a key of 32 hex digits from some texts.
func KeyOf(parts ...string) string { return Hash([]byte(strings.Join(parts, "\x00")))[:32] }

// ForUpdate makes a query lock the rows that it reads until the transaction ends. On SQLite the only writer holds the
// whole file anyway.
func ForUpdate(tx *gorm.DB) *gorm.DB { return tx.Clauses(clause.Locking{Strength: "UPDATE"}) }

// Optional returns the first row of a query. found is false if there is none, and after an error. what names
// the row in an error.
func Optional[R any](q *gorm.DB, what string) (row R, found bool, _ error) {
	result := q.Take(&row)
	if errors.Is(result.Error, gorm.ErrRecordNotFound) {
		return row, false, nil
	}
	return row, result.Error == nil, ErrorOf(result, "read "+what)
}

// One is Optional for a row that must exist. It returns missing if there is none.
func One[R any](q *gorm.DB, what string, missing error) (R, error) {
	row, found, err := Optional[R](q, what)
	if !found && err == nil {
		return row, missing
	}
	return row, err
}

// Get returns the first row of a query, passed through convert, or the error missing if there is none. what names
// the row in an error.
func Get[R, V any](q *gorm.DB, what string, missing error, convert func(R) (V, error)) (v V, _ error) {
	row, err := One[R](q, what, missing)
	if err != nil {
		return v, err
	}
	return convert(row)
}

// List returns the rows of a query, converted. what names them in an error.
func List[R, V any](q *gorm.DB, what string, convert func(R) (V, error)) ([]V, error) {
	var rows []R
	if err := q.Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read %s: %w", what, err)
	}
	return Convert(rows, convert)
}

// Column returns one column of the rows of a query. what names them in an error.
func Column[V any](q *gorm.DB, column, what string) ([]V, error) {
	var values []V
	result := q.Pluck(column, &values)
	return values, ErrorOf(result, "read "+what)
}

// Bodies decodes the JSON in the column body of a query's rows. what names them in an error.
func Bodies[V any](q *gorm.DB, what string) ([]V, error) {
	bodies, err := Column[string](q, "body", what)
	if err != nil {
		return nil, err
	}
	return Convert(bodies, Decode[V])
}

// ErrorOf returns the error of a statement, or nil. action says what the statement was to do.
func ErrorOf(result *gorm.DB, action string) error { return Wrap(result.Error, action) }

// Wrap prefixes an error with the action that failed. It returns nil for a nil error.
func Wrap(err error, action string) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", action, err)
}

// RequireChange is ErrorOf for a statement that must change a row. The parameter unchanged is its error
// if no row changed.
func RequireChange(result *gorm.DB, action string, unchanged error) error {
	if result.Error == nil && result.RowsAffected == 0 {
		return unchanged
	}
	return ErrorOf(result, action)
}

// FromSubquery starts a query on the result of c, to be filtered and paged.
func FromSubquery(tx *gorm.DB, c Condition) *gorm.DB {
	return tx.Table("(?) AS found", gorm.Expr(c.SQL(), c.Args()...))
}
