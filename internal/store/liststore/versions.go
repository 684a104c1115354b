package liststore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/unittable"
)

// This file stores the versions of each district's list of community work (清单), which says what work may be asked of
// its communities (neighbourhoods).

type listItemRow struct {
	District string `gorm:"primaryKey"`
	Year     int    `gorm:"primaryKey;autoIncrement:false"`
	N        int    `gorm:"primaryKey;autoIncrement:false"`
	Position int    `gorm:"primaryKey;autoIncrement:false"`
	Body     string
}

func (listItemRow) TableName() string { return "list_items" }

type allocationRow struct {
	ID       string `gorm:"primaryKey"`
	District string
	Year     int
	N        int
	Version  string
	Base     string
}

func (allocationRow) TableName() string { return "list_allocations" }

// listCounter is the prefix under which the table counters numbers the versions of a district's list.
const listCounter = "list"

// AllocateListVersion reserves the next version of a district's list, such as 2026.3, and returns it with base, the
// version before it. A repeated call with the same key (case and step) returns the same result.
func (s *Store) AllocateListVersion(
	ctx context.Context, district string, year int, key string,
) (version, base string, err error) {
	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		// The counter's row is the lock; it also numbers versions that are allocated and not published yet.
		n, err := store.NextCounterValue(tx, district, listCounter, year)
		if err != nil {
			return err
		}

		old, found, err := db.Optional[allocationRow](tx.Where("id = ?", key), "the list version")
		if err != nil {
			return err
		}
		if found {
			version, base = old.Version, old.Base
			return errAlreadyAllocated
		}
		if base, err = newestVersion(tx, district, year, int(n)); err != nil {
			return err
		}

		version = projection.FormatListVersion(year, int(n))
		row := allocationRow{ID: key, District: district, Year: year, N: int(n), Version: version, Base: base}
		return db.ErrorOf(tx.Create(&row), "give the list version")
	})
	if errors.Is(err, errAlreadyAllocated) {
		err = nil
	}
	return version, base, err
}

// errAlreadyAllocated rolls a counter back when the key had its number already.
var errAlreadyAllocated = errors.New("the number was given before")

// newestVersion returns the newest allocated or published version before (year, n), or "".
func newestVersion(tx *gorm.DB, district string, year, n int) (string, error) {
	var newest projection.ListRow
	for _, table := range []string{projection.ListsTable, "list_allocations"} {
		var row projection.ListRow
		err := tx.Table(table).Select("year, n, version").
			Where("district = ? AND (year < ? OR (year = ? AND n < ?))", district, year, year, n).
			Order("year DESC, n DESC").Limit(1).Scan(&row).Error
		if err != nil {
			return "", fmt.Errorf("read the newest list: %w", err)
		}
		if row.Year > newest.Year || (row.Year == newest.Year && row.N > newest.N) {
			newest = row
		}
	}
	return newest.Version, nil
}

// ListOwner returns the district whose list is in force for the cases of a district: itself, or the one that a
// street has joined.
func (r *Reader) ListOwner(ctx context.Context, district string) (string, error) {
	u, _, err := db.Optional[unittable.Row](r.db.Read(ctx).Where("code = ? AND joined = ?", district, true),
		"the district of the list")
	if err != nil {
		return "", err
	}
	return cmp.Or(u.District, district), nil
}

// Lists returns the versions of a district's list without their items, newest first. The district ""
// means all districts.
func (r *Reader) Lists(ctx context.Context, district string) ([]record.ListVersion, error) {
	q := r.db.Read(ctx).Order("year DESC, n DESC, district")
	if district != "" {
		q = q.Where("district = ?", district)
	}
	return db.List(q, "lists", projection.ListRow.ToListVersion)
}

// List returns a version of a district's list with its items, or the newest version for "". It returns CodeList
// if there is none.
func (r *Reader) List(ctx context.Context, district, version string) (record.ListVersion, error) {
	var rows []projection.ListRow
	err := r.db.Read(ctx).Where("district = ?", district).Order("year, n").Find(&rows).Error
	if err != nil {
		return record.ListVersion{}, fmt.Errorf("read the list: %w", err)
	}

	if version != "" {
		i := slices.IndexFunc(rows, func(row projection.ListRow) bool { return row.Version == version })
		rows = rows[:i+1]
	}
	if len(rows) == 0 {
		return record.ListVersion{}, db.NotFound(store.CodeList, "%.40s 无此版本的清单", district)
	}

	v, err := rows[len(rows)-1].ToListVersion()
	if err != nil {
		return v, err
	}
	v.Items, err = computeListItems(r.db.Read(ctx), rows)
	return v, err
}

// computeListItems returns the items of the newest version in rows, which are oldest first: it applies the later
// changes to the last import. It also applies the changes published between the import's base and the import, which the
// importing user had not seen.
func computeListItems(tx *gorm.DB, rows []projection.ListRow) ([]procedure.ListItem, error) {
	from := len(rows) - 1
	for from > 0 && rows[from].CaseNumber != "" {
		from--
	}
	first := rows[from]
	q := tx.Where("district = ? AND year = ? AND n = ?", first.District, first.Year, first.N).Order("position")

	items, err := db.List(q, "the items", func(row listItemRow) (procedure.ListItem, error) {
		return db.Decode[procedure.ListItem](row.Body)
	})
	if err != nil {
		return nil, err
	}

	for _, row := range append(versionsAfter(rows[:from], first.Base), rows[from:]...) {
		changes, err := db.Decode[[]procedure.ListChange](row.Changes)
		if err != nil {
			return nil, err
		}
		for _, c := range changes {
			items = applyChange(items, c)
		}
	}

	return items, nil
}

// applyChange removes or replaces in place the item with c's number, and returns the list. An item that is new to the
// list is appended.
func applyChange(items []procedure.ListItem, c procedure.ListChange) []procedure.ListItem {
	i := slices.IndexFunc(items, func(it procedure.ListItem) bool { return it.No == c.Item.No })
	switch {
	case c.Op == "remove" && i >= 0:
		return slices.Delete(items, i, i+1)
	case c.Op == "remove":
		return items
	case i >= 0 && c.KeepsAdmission:
		items[i] = worklist.WithAdmissionOf(c.Item, items[i])
		return items
	case i >= 0:
		items[i] = c.Item
		return items
	}
	return append(items, c.Item)
}

// versionsAfter returns the rows that follow the version base, or nil if base is not among them.
func versionsAfter(rows []projection.ListRow, base string) []projection.ListRow {
	i := slices.IndexFunc(rows, func(row projection.ListRow) bool { return row.Version == base })
	if i < 0 {
		return nil
	}
	return slices.Clone(rows[i+1:])
}
