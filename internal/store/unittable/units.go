// Package unittable has the row of the table units, and the queries on the tree of units that all stores share. Begin
// with [Row]. Package store edits the tree.
package unittable

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// Below returns a subquery for the codes of a unit and of all units below it.
func Below(q *gorm.DB, unit string) *gorm.DB {
	root := db.Fresh(q).Table("units AS root").Select("root.path").Where("root.code = ?", unit)
	return db.Fresh(q).Table("units").
		Select("code").
		Where("path >= (?) AND path < (?) || ?", root, root, string(db.MaxRune))
}

// UnderPath returns a subquery for the codes of the units whose path begins with prefix, as an indexed range
// without wildcards.
func UnderPath(tx *gorm.DB, prefix string) *gorm.DB {
	return db.Fresh(tx).Table("units").Select("code").Where("path >= ? AND path < ?", prefix, prefix+string(db.MaxRune))
}

// InSubtree is the condition that a column names a unit or one below it. The empty unit selects all.
func InSubtree(column, unit string) db.Condition {
	if unit == "" {
		return db.Where("1 = 1")
	}
	return db.Where(
		column+` IN (SELECT u.code FROM units u
		JOIN units root ON root.code = ? AND u.path >= root.path AND u.path < root.path || ?)`,
		unit,
		string(db.MaxRune),
	)
}

// Row stores a record.Unit, a node in the tree of city, districts, departments, streets and communities. If two
// units of a district have the same name, Name includes a qualifier, so that every query tells them apart.
type Row struct {
	Code       string `gorm:"primaryKey"`
	Name       string
	OwnName    string
	Level      string
	Parent     string
	Path       string
	District   string
	Disabled   bool
	MergedInto string
	Former     string // the earlier names and paths, as JSON of []record.FormerUnit; empty if there are none
	Joined     bool
}

func (Row) TableName() string { return "units" }

// Unit decodes the row.
func (r Row) Unit() (u record.Unit, err error) {
	u = record.Unit{
		Code:       r.Code,
		Name:       r.Name,
		OwnName:    r.OwnName,
		Level:      procedure.Level(r.Level),
		Parent:     r.Parent,
		Path:       r.Path,
		District:   r.District,
		Disabled:   r.Disabled,
		MergedInto: r.MergedInto,
		Joined:     r.Joined,
	}
	if r.Former != "" {
		u.Former, err = db.Decode[[]record.FormerUnit](r.Former)
	}
	return u, err
}

// PlainName returns the unit's name without the qualifier that tells it from namesakes.
func (r Row) PlainName() string { return cmp.Or(r.OwnName, r.Name) }

// NameInCase returns the unit's name in a case: its present name, or the one that it had when the case was closed.
func (r Row) NameInCase(closed *time.Time) (string, error) {
	if closed == nil || r.Former == "" {
		return r.Name, nil
	}
	u, err := r.Unit()
	return u.NameAt(*closed), err
}

// ByCode reads some units; unknown ones are left out.
func ByCode(tx *gorm.DB, codes []string) (map[string]Row, error) {
	units := map[string]Row{}
	for part := range slices.Chunk(slices.Compact(slices.Sorted(slices.Values(codes))), 500) {
		var rows []Row
		if err := db.Fresh(tx).Where("code IN ?", part).Find(&rows).Error; err != nil {
			return nil, fmt.Errorf("read units: %w", err)
		}
		for _, row := range rows {
			units[row.Code] = row
		}
	}
	return units, nil
}
