package store

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/elections/count"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
)

// sheetVersionRow is a count sheet after one entry. It is never changed or deleted.
type sheetVersionRow struct {
	CaseNumber string `gorm:"primaryKey"`
	N          int    `gorm:"primaryKey"`
	Round      int    `gorm:"primaryKey"`
	Station    string `gorm:"primaryKey"`
	Version    int    `gorm:"primaryKey"`
	Body       string
}

func (sheetVersionRow) TableName() string { return "count_sheet_versions" }

// addSheetVersion stores s as the count sheet's next version, unless it equals the latest one. The caller has
// locked the ballot.
func addSheetVersion(tx *gorm.DB, s sheetRow) error {
	var last sheetVersionRow
	err := tx.Where("case_number = ? AND n = ? AND round = ? AND station = ?", s.CaseNumber, s.N, s.Round, s.Station).
		Order("version DESC").Limit(1).Find(&last).Error
	if err == nil && last.Body != s.Body {
		err = tx.Create(&sheetVersionRow{
			CaseNumber: s.CaseNumber,
			N:          s.N,
			Round:      s.Round,
			Station:    s.Station,
			Version:    last.Version + 1,
			Body:       s.Body,
		}).Error
	}
	return db.Wrap(err, "keep the reading")
}

// CountReadings returns every entry that was made for a ballot, by round and station, oldest first.
func (r *Reader) CountReadings(ctx context.Context, number string, n int) ([]count.Reading, error) {
	var sheets []sheetRow
	err := r.db.Read(ctx).Where("case_number = ? AND n = ?", number, n).Order("round, station").Find(&sheets).Error
	if err != nil {
		return nil, fmt.Errorf("read the count sheets: %w", err)
	}

	var rows []sheetVersionRow
	err = r.db.Read(ctx).Where("case_number = ? AND n = ?", number, n).Order("version").Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the versions of count sheets: %w", err)
	}

	var all []count.Reading
	for _, s := range sheets {
		bodies := slicex.FilterMap(rows, func(v sheetVersionRow) (string, bool) {
			return v.Body, v.Round == s.Round && v.Station == s.Station
		})
		if !slices.Contains(bodies, s.Body) { // an earlier release that runs beside this one writes no versions
			bodies = append(bodies, s.Body)
		}
		versions, err := db.Convert(bodies, db.Decode[count.Sheet])
		if err != nil {
			return nil, err
		}
		all = append(all, count.Readings(s.Round, versions)...)
	}

	return all, nil
}
