package liststore

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// ImportList stores the list version v, such as a district's first, with its items and a public notice. It refuses an
// existing version.
func (s *Store) ImportList(ctx context.Context, v record.ListVersion) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error { return importList(tx, v) })
}

// ImportNextList is ImportList that also gives v the next version of the year of v.Published, audits the
// import and returns v. It returns CodeListMoved if the list in force is no longer v.Base (empty for none),
// or belongs to a later year.
func (s *Store) ImportNextList(ctx context.Context, v record.ListVersion) (record.ListVersion, error) {
	err := s.db.Transaction(ctx, func(tx *gorm.DB) error {
		year := calendar.DateOf(v.Published).Year
		n, err := store.NextCounterValue(tx, v.District, listCounter, year) // the counter's row is the lock
		if err != nil {
			return err
		}

		var newest projection.ListRow
		err = tx.Where("district = ?", v.District).Order("year DESC, n DESC").Limit(1).Find(&newest).Error
		if err != nil {
			return fmt.Errorf("read the newest list: %w", err)
		}
		if newest.Version != v.Base {
			return db.Conflict(store.CodeListMoved, "清单在核对后已更新，当前为 %s 版。请重新核对差异后确认", newest.Version)
		}
		if newest.Year > year {
			return db.Conflict(store.CodeListMoved, "现行清单 %s 版的年份晚于本年度，无法再导入本年度清单", newest.Version)
		}

		v.Version = projection.FormatListVersion(year, int(n))
		if err := importList(tx, v); err != nil {
			return err
		}

		return store.AuditInUnit(tx, v.District, record.AuditEntry{
			Kind:    record.AuditList,
			What:    "导入清单",
			Thing:   v.District,
			Name:    v.Why,
			Changes: store.AppendChange(nil, "清单版本", v.Base, v.Version),
		})
	})
	return v, err
}

// importList stores a list version with its items and its notice, and raises the version counter to it. It refuses an
// existing version.
func importList(tx *gorm.DB, v record.ListVersion) error {
	v.Case = ""
	row, err := projection.NewListRow(v, nil)
	if err != nil {
		return err
	}

	notice, err := newImportNoticeRow(v)
	if err != nil {
		return err
	}

	items := make([]listItemRow, len(v.Items))
	for i, it := range v.Items {
		body, err := db.Encode(it)
		if err != nil {
			return err
		}
		items[i] = listItemRow{District: row.District, Year: row.Year, N: row.N, Position: i, Body: body}
	}

	result := db.Once(tx, "district", "year", "n").Create(&row)
	err = db.RequireChange(result, "import the list",
		db.Conflict(store.CodeListExists, "%s 的清单 %s 已存在", v.District, v.Version))
	if err != nil {
		return err
	}
	if err := tx.Create(&notice).Error; err != nil {
		return fmt.Errorf("announce the list: %w", err)
	}
	if err := tx.CreateInBatches(items, 100).Error; err != nil {
		return fmt.Errorf("import the items: %w", err)
	}

	result = tx.Exec(`INSERT INTO counters (district, prefix, year, n) VALUES (?, ?, ?, ?)
		ON CONFLICT (district, prefix, year) DO UPDATE SET n = excluded.n WHERE counters.n < excluded.n`,
		row.District, listCounter, row.Year, row.N)
	return db.ErrorOf(result, "count the list")
}

// newImportNoticeRow returns the row of the public notice that announces an imported list version. The
// notice has no case.
func newImportNoticeRow(v record.ListVersion) (projection.NoticeRow, error) {
	n := record.Notice{
		ID:       v.District + "." + v.Version,
		District: v.District,
		Title:    "社区工作清单（" + v.Version + "）",
		Text:     v.Why,
		Body:     blocks.Text(v.Why),
		From:     db.Clean(v.Published),
		Version:  v.Version,
	}
	return projection.NewNoticeRow("", n.ID, 0, n)
}
