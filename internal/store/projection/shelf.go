package projection

import (
	"database/sql"
	"maps"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/store/db"
)

// This file loads the rows of a case's read tables (projections) so that new events can be applied ("folded") to them.
// A shelf is the in-memory cache of one case's rows in one table, and tracks which of them have changed.

// longRecord is the number of events above which a case is long. An append reads all rows of a short case in one
// statement. Of a long one it reads the current rows, and others when an event names them, so that its cost does not
// grow with the case's past.
const longRecord = 2000

// storedRow is a row of any projection, as a fold needs it.
type storedRow struct {
	key  string
	seq  int64
	body string
}

// Stored is what the folds of one transaction start from. The zero value has no rows.
type Stored struct {
	rows map[[2]string][]storedRow // by table and case
	long []string                  // the cases of which only the current rows are there
	tx   *gorm.DB
}

const (
	selectAllRows = `SELECT 'cases', number, number, 1, body FROM cases WHERE number IN ?
		UNION ALL SELECT 'tasks', case_number, id, opened_seq, body FROM tasks WHERE case_number IN ?
		UNION ALL SELECT 'copies', case_number, id, seq, body FROM copies WHERE case_number IN ?
		UNION ALL SELECT 'waits', case_number, id, seq, body FROM waits WHERE case_number IN ?
		UNION ALL SELECT 'stages', case_number, id, seq, body FROM stages WHERE case_number IN ?
		UNION ALL SELECT 'deadlines', case_number, id, seq, body FROM deadlines WHERE case_number IN ?
		UNION ALL SELECT 'notices', case_number, id, seq, body FROM notices WHERE case_number IN ?`
	// selectCurrentRows must select the same rows as the filter functions that NewFold passes to newShelf.
	selectCurrentRows = `SELECT 'cases', number, number, 1, body FROM cases WHERE number IN ?
		UNION ALL SELECT 'tasks', case_number, id, opened_seq, body FROM tasks WHERE case_number IN ? AND superseded = FALSE
		UNION ALL SELECT 'waits', case_number, id, seq, body FROM waits WHERE case_number IN ? AND ` + StillOpen + `
		UNION ALL SELECT 'deadlines', case_number, id, seq, body FROM deadlines WHERE case_number IN ? AND paused`
)

// Head is a case with the sequence number of the last event in its log.
type Head struct {
	Case string
	Seq  int64
}

// ReadStored reads the projections of some cases. Of a long case (longRecord) it reads only what
// selectCurrentRows selects.
func ReadStored(tx *gorm.DB, heads []Head) (Stored, error) {
	from := Stored{rows: map[[2]string][]storedRow{}, tx: tx}
	var short []string
	for _, head := range heads {
		if head.Seq > longRecord {
			from.long = append(from.long, head.Case)
		} else {
			short = append(short, head.Case)
		}
	}
	if err := from.read(selectAllRows, short); err != nil {
		return from, err
	}
	return from, from.read(selectCurrentRows, from.long)
}

// read runs query with numbers bound to each of its placeholders, and adds the resulting rows to p.
func (p Stored) read(query string, numbers []string) error {
	if len(numbers) == 0 {
		return nil
	}
	scan := func(rows *sql.Rows) error {
		var table, number string
		var row storedRow
		err := rows.Scan(&table, &number, &row.key, &row.seq, &row.body)
		of := [2]string{table, number}
		p.rows[of] = append(p.rows[of], row)
		return err
	}
	args := slices.Repeat([]any{db.Padded(numbers)}, strings.Count(query, "?"))
	return db.Wrap(db.Each(p.tx, scan, query, args), "read what the cases show")
}

// readRows reads a case's row with a key in a projection table, or all the case's rows there if the key is empty.
func readRows(tx *gorm.DB, table, number, key string) ([]storedRow, error) {
	columns := "id, seq, body"
	if table == TasksTable {
		columns = "id, opened_seq AS seq, body"
	}
	q := db.Fresh(tx).Table(table).Select(columns).Where("case_number = ?", number)
	if key != "" {
		q = q.Where("id = ?", key)
	}
	return db.List(q, table+" of "+number, func(row BodyRow) (storedRow, error) {
		return storedRow{key: row.ID, seq: row.Seq, body: row.Body}, nil
	})
}

// Shelf caches one case's rows of one projection table during a fold, and tracks which have changed.
type Shelf[V any] struct {
	number    string // the number of the case
	items     map[string]*Item[V]
	undecoded []storedRow
	// readMore reads one stored row, or all if the key is empty. It is nil once the shelf has all rows.
	readMore func(key string) ([]storedRow, error)

	isCurrent  func(V) bool
	candidates map[string]*Item[V] // the current items, and some that were
}

// Item is one decoded row of a Shelf.
type Item[V any] struct {
	Seq   int64 // event that made it
	Value V
	dirty bool
	// stored is a shallow copy of the value before its first put or change; the zero value if the row is new.
	stored *V
}

// newShelf returns the cache of one case's rows in a projection table. isCurrent selects what currentItems returns;
// pass nil if unused.
func newShelf[V any](from Stored, table, number string, isCurrent func(V) bool) *Shelf[V] {
	s := &Shelf[V]{
		number:     number,
		items:      map[string]*Item[V]{},
		undecoded:  from.rows[[2]string{table, number}],
		isCurrent:  isCurrent,
		candidates: map[string]*Item[V]{},
	}
	if slices.Contains(from.long, number) {
		s.readMore = func(key string) ([]storedRow, error) { return readRows(from.tx, table, number, key) }
	}
	return s
}

// LoadedItems decodes the rows read so far, and returns them with the items that were put. It does not
// query the database.
func (s *Shelf[V]) LoadedItems() (map[string]*Item[V], error) {
	for _, row := range s.undecoded {
		if s.items[row.key] != nil {
			continue
		}
		value, err := DecodeOfCase[V](s.number, row.body)
		if err != nil {
			return nil, err
		}
		it := &Item[V]{Seq: row.seq, Value: value}
		s.items[row.key] = it
		s.candidates[row.key] = it
	}
	s.undecoded = nil
	return s.items, nil
}

// currentItems returns the items for which isCurrent holds.
func (s *Shelf[V]) currentItems() (map[string]*Item[V], error) {
	if _, err := s.LoadedItems(); err != nil {
		return nil, err
	}
	maps.DeleteFunc(s.candidates, func(_ string, it *Item[V]) bool { return !s.isCurrent(it.Value) })
	return s.candidates, nil
}

// AllItems returns every item. For a long case (longRecord) the first call reads all its rows from the
// database, which is slow.
func (s *Shelf[V]) AllItems() (map[string]*Item[V], error) {
	if s.readMore != nil {
		rows, err := s.readMore("")
		if err != nil {
			return nil, err
		}
		s.undecoded = rows
		s.readMore = nil
	}
	return s.LoadedItems()
}

// Get returns the item of a key, or nil.
func (s *Shelf[V]) Get(key string) (*Item[V], error) {
	items, err := s.LoadedItems()
	if err != nil || items[key] != nil || s.readMore == nil || key == "" {
		return items[key], err
	}
	if s.undecoded, err = s.readMore(key); err != nil {
		return nil, err
	}
	items, err = s.LoadedItems()
	return items[key], err
}

// put adds or replaces the value of a key, and marks it as changed. seq is the sequence number of the event
// that made the value.
func (s *Shelf[V]) put(key string, seq int64, value V) error {
	items, err := s.LoadedItems()
	if err != nil {
		return err
	}
	if items[key] == nil {
		items[key] = &Item[V]{}
	}
	it := items[key]
	*it.markDirty() = value
	it.Seq = seq
	s.candidates[key] = it
	return nil
}

// edit marks the value of a key as changed and returns it, or nil if there is none.
func (s *Shelf[V]) edit(key string) (*V, error) {
	it, err := s.Get(key)
	if err != nil || it == nil {
		return nil, err
	}
	s.candidates[key] = it
	return it.markDirty(), nil
}

// markDirty marks the item as changed, remembers its stored value, and returns a pointer through which to change it.
func (it *Item[V]) markDirty() *V {
	it.dirty = true
	if it.stored == nil {
		it.stored = new(it.Value)
	}
	return &it.Value
}

// changes yields each value that was put or changed, as it was stored and as it is now.
func (s *Shelf[V]) changes(yield func(before, after V) bool) {
	for _, it := range s.items {
		if it.stored != nil && !yield(*it.stored, it.Value) {
			return
		}
	}
}

func (s *Shelf[V]) isDirty() bool {
	for _, it := range s.items {
		if it.dirty {
			return true
		}
	}
	return false
}
