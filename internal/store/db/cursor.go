package db

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"slices"
	"strings"

	"gorm.io/gorm"
)

// Key is the type of the column that a list is sorted by. Ties are sorted by id.
type Key interface{ int64 | string }

// cursor is the position of the last row of a page. Visibility is checked again on every page, so a forged
// cursor reveals nothing.
type cursor[K Key] struct {
	List string `json:"l"` // the list and its order: a cursor is valid only there
	Key  K      `json:"k"`
	ID   string `json:"i"`
	Sum  string `json:"s"` // a checksum
}

func (c cursor[K]) checksum() string {
	c.Sum = ""
	b, err := json.Marshal(c)
	if err != nil {
		panic(err) // plain fields
	}
	s := sha256.Sum256(b)
	return hex.EncodeToString(s[:6])
}

func (c cursor[K]) String() string {
	c.Sum = c.checksum()
	b, err := json.Marshal(c)
	if err != nil {
		panic(err)
	}
	return base64.RawURLEncoding.EncodeToString(b)
}

func parseCursor[K Key](list, text string) (cursor[K], error) {
	var c cursor[K]
	b, err := base64.RawURLEncoding.Strict().DecodeString(text)
	if err == nil {
		err = json.Unmarshal(b, &c)
	}
	if err != nil || c.List != list || c.Sum != c.checksum() {
		return c, Invalid(CodeCursor, "分页参数无效，请返回第一页重新查询")
	}
	return c, nil
}

// Order is one way of sorting a list: by a column and then by id.
type Order[K Key] struct {
	list string // the list's name, which marks its cursors
	by   string // column
	id   string // column of the id
	desc bool
}

// Ascending returns the order by the integer column by and then the column id, smallest first. Its cursors are
// valid only for list.
func Ascending(list, by, id string) Order[int64] { return Order[int64]{list: list, by: by, id: id} }

// Descending is like Ascending, with the largest first.
func Descending(list, by, id string) Order[int64] {
	return Order[int64]{list: list, by: by, id: id, desc: true}
}

// Alphabetic is Ascending for a column that holds text.
func Alphabetic(list, by, id string) Order[string] { return Order[string]{list: list, by: by, id: id} }

// PageSize validates a requested page size of 1 to 200 rows and returns it. For 0 it returns the default, 50.
func PageSize(limit int) (int, error) {
	if limit < 0 || limit > 200 {
		return 0, Invalid(CodeLimit, "每页条数须为 1 至 200")
	}
	return cmp.Or(limit, 50), nil
}

// Page adds order, cursor and limit to a query, and returns it with the page size. The query reads one extra row, which
// tells Cut whether there is another page.
func (o Order[K]) Page(q *gorm.DB, after string, limit int) (*gorm.DB, int, error) {
	limit, err := PageSize(limit)
	if err != nil {
		return nil, 0, err
	}
	if q, err = o.After(q, after); err != nil {
		return nil, 0, err
	}
	return q.Limit(limit + 1), limit, nil
}

// After sorts a query, and limits it to the rows after a cursor if there is one.
func (o Order[K]) After(q *gorm.DB, after string) (*gorm.DB, error) {
	if after == "" {
		return o.Sorted(q), nil
	}
	c, err := parseCursor[K](o.list, after)
	if err != nil {
		return nil, err
	}
	than := ">"
	if o.desc {
		than = "<"
	}
	return o.Sorted(q.Where("("+o.by+", "+o.id+") "+than+" (?, ?)", c.Key, c.ID)), nil
}

// Sorted returns q with the ORDER BY clause of o.
func (o Order[K]) Sorted(q *gorm.DB) *gorm.DB {
	if o.desc {
		return q.Order(o.by + " DESC, " + o.id + " DESC")
	}
	return q.Order(o.by + ", " + o.id)
}

// ReadPage reads the rows of a query that follow a cursor, and returns the cursor of the next page. key returns a
// row's sort key and id.
func ReadPage[R any, K Key](
	o Order[K], q *gorm.DB, after string, limit int, key func(R) (K, string),
) (rows []R, next string, _ error) {
	q, limit, err := o.Page(q, after, limit)
	if err != nil {
		return nil, "", err
	}
	result := q.Find(&rows)
	rows, next = Cut(o, rows, limit, key)
	return rows, next, ErrorOf(result, "read a page of "+o.list)
}

// Cut removes the extra row that Order.Page has asked for, and returns the cursor of the next page, or "" on the last.
func Cut[R any, K Key](o Order[K], rows []R, limit int, key func(R) (K, string)) ([]R, string) {
	if len(rows) <= limit {
		return rows, ""
	}
	rows = rows[:limit]
	by, id := key(rows[limit-1])
	return rows, cursor[K]{List: o.list, Key: by, ID: id}.String()
}

// EscapeLike returns the pattern of LIKE that matches only text. The escape character is a backslash.
func EscapeLike(text string) string {
	return strings.NewReplacer(`\`, `\\`, `%`, `\%`, `_`, `\_`).Replace(text)
}

// Containing limits a query to rows whose column, which must be lower case, contains any of texts (at least one). %
// and _ are literal.
func Containing(q *gorm.DB, column string, texts ...string) *gorm.DB {
	patterns := make([]any, len(texts))
	for i, text := range texts {
		patterns[i] = "%" + EscapeLike(strings.ToLower(text)) + "%"
	}
	patterns = slices.Compact(patterns)
	return q.Where(
		"("+strings.TrimPrefix(strings.Repeat(" OR "+column+` LIKE ? ESCAPE '\'`, len(patterns)), " OR ")+")",
		patterns...,
	)
}
