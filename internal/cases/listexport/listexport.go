// Package listexport reads a whole list for its export, up to a limit of rows. Begin with [ReadAllForExport].
package listexport

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// MaxExported is how many rows the export of a list may have. They are all held in memory.
const MaxExported = 20_000

// CheckExportSize refuses an export of more than MaxExported rows.
func CheckExportSize(rows int) error {
	if rows > MaxExported {
		return procedure.Invalidf("export.many",
			"符合条件的记录超过单次导出上限（%d 行）。请缩小范围，如按单位分批导出。", MaxExported)
	}
	return nil
}

// ReadAllForExport reads all pages of a list, and refuses more than MaxExported rows. A row that appears on two pages
// is returned once.
func ReadAllForExport[T any](
	read func(after string, limit int) (record.Page[T], error), id func(T) string,
) ([]T, error) {
	var all []T
	seen := map[string]bool{}
	for after := ""; ; {
		page, err := read(after, 200)
		if err != nil {
			return nil, err
		}
		for _, row := range page.Items {
			if !seen[id(row)] {
				seen[id(row)], all = true, append(all, row)
			}
		}
		if err := CheckExportSize(len(all)); err != nil {
			return nil, err
		}
		if after = page.Next; after == "" {
			return all, nil
		}
	}
}

// StreetOf returns the name of the street (the subdistrict office) to which a unit belongs, for exports. A street
// belongs to itself, and a department to none.
func StreetOf(units map[string]record.Unit, code string) string {
	u := units[code]
	if u.Level == procedure.Community {
		u = units[u.Parent]
	}
	if u.Level != procedure.Street {
		return ""
	}
	return u.Name
}
