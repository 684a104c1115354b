package projection

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/unittable"
	"gongzhi/internal/store/visibility"
)

// This file maintains the table case_areas, an index from each organisational unit to the cases that it, or a unit
// below it, has handled. Units form a tree, and a path such as "/T/XW/" names a subtree. A confined case, which only
// its participants and some oversight posts may see, is indexed under separate paths.

// areaRow links a case to the path of a unit that has held it, or of any unit above that one.
type areaRow struct {
	Path       string `gorm:"primaryKey"`
	CaseNumber string `gorm:"primaryKey"`
}

func (areaRow) TableName() string { return AreasTable }

// pathPrefixes returns a path and those above it: «/T/», «/T/XW/», «/T/XW/XW-01/».
func pathPrefixes(path string) []string {
	var paths []string
	for i, r := range path {
		if r == '/' && i > 0 {
			paths = append(paths, path[:i+1])
		}
	}
	return paths
}

// InAreaOf is the condition that a row of case_areas lies in a unit's subtree, whether or not its case is confined.
func InAreaOf(unit string) db.Condition {
	return db.Where(
		"path IN ((SELECT path FROM units WHERE code = ?), (SELECT CAST(? AS TEXT) || path FROM units WHERE code = ?))",
		unit, record.ConfinedArea(""), unit,
	)
}

// saveAreas links each holder's case to the path of the holder's unit, and to the paths above it. A case that holders
// marks as confined is linked to the confined areas instead.
func saveAreas(tx *gorm.DB, holders []HolderRow) error {
	if len(holders) == 0 {
		return nil
	}

	codes := db.Map(holders, func(h HolderRow) string { return h.Unit })
	units, err := unittable.ByCode(tx, codes)
	if err != nil {
		return err
	}

	known, confined := map[areaRow]bool{}, map[string]bool{}
	for _, h := range holders {
		confined[h.CaseNumber] = confined[h.CaseNumber] || h.Role == visibility.ConfinedRole
	}

	var rows []areaRow
	for _, h := range holders {
		for _, path := range pathPrefixes(units[h.Unit].Path) {
			if confined[h.CaseNumber] {
				path = record.ConfinedArea(path)
			}
			if row := (areaRow{Path: path, CaseNumber: h.CaseNumber}); !known[row] {
				known[row] = true
				rows = append(rows, row)
			}
		}
	}

	if len(rows) == 0 {
		return nil
	}
	return db.ErrorOf(db.Once(tx, "path", "case_number").CreateInBatches(rows, 500), "write the places of cases")
}

// RecomputeAreas rewrites the areaRows of every case that one of the units has ever held. Call it when units are
// created or moved.
func RecomputeAreas(tx *gorm.DB, units ...string) error {
	if len(units) == 0 {
		return nil
	}

	var numbers []string
	err := tx.Model(&HolderRow{}).Distinct("case_number").Where("unit IN ?", units).Pluck("case_number", &numbers).Error
	if err != nil {
		return fmt.Errorf("read the cases of the unit: %w", err)
	}

	for part := range slices.Chunk(numbers, 500) {
		if err := tx.Where("case_number IN ?", part).Delete(&areaRow{}).Error; err != nil {
			return fmt.Errorf("clear the places of cases: %w", err)
		}
		var holders []HolderRow
		if err := tx.Where("case_number IN ?", part).Find(&holders).Error; err != nil {
			return fmt.Errorf("read the holders of cases: %w", err)
		}
		if err := saveAreas(tx, holders); err != nil {
			return err
		}
	}

	return nil
}
