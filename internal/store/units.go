package store

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/unittable"
)

func newUnitRow(u record.Unit) (row unittable.Row, err error) {
	row = unittable.Row{
		Code:       u.Code,
		Name:       u.Name,
		OwnName:    u.OwnName,
		Level:      string(u.Level),
		Parent:     u.Parent,
		Path:       u.Path,
		District:   u.District,
		Disabled:   u.Disabled,
		MergedInto: u.MergedInto,
		Joined:     u.Joined,
	}
	if len(u.Former) > 0 {
		row.Former, err = db.Encode(u.Former)
	}
	return row, err
}

// SaveUnit adds or replaces a unit. It is PutUnit in a transaction of its own.
func (s *Store) SaveUnit(ctx context.Context, u record.Unit) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error { return s.PutUnit(tx, u, false) })
}

// AddUnit adds a unit to the tree. It returns CodeUnitExists if the code is taken, also by a concurrent request.
func (s *Store) AddUnit(ctx context.Context, u record.Unit) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error { return s.PutUnit(tx, u, true) })
}

// PutUnit stores and audits u in tx, and qualifies its namesakes' names. It ignores u.Former, u.MergedInto and
// u.Joined. A new path blocks event appends until tx ends, and recomputes the areas of the unit's cases. If once is
// set, it only inserts: a taken code is refused with CodeUnitExists.
func (s *Store) PutUnit(tx *gorm.DB, u record.Unit, once bool) error {
	if u.Code == "" || !isValidPath(u.Path) {
		return db.Invalid(CodeUnit, "单位 %.40q 的编码或路径无效：路径形如 /市/区/单位/", u.Code)
	}

	row, err := newUnitRow(u.Plain())
	if err != nil {
		return err
	}
	var old unittable.Row
	if err := tx.Where("code = ?", u.Code).Limit(1).Find(&old).Error; err != nil {
		return fmt.Errorf("read the unit: %w", err)
	}

	row.Former = old.Former
	row.MergedInto = old.MergedInto
	row.Joined = old.Joined
	if row.Name == old.PlainName() {
		row.Name, row.OwnName = old.Name, old.OwnName
	}
	if old.Path != u.Path { // an append that reads the old path must not slip in between
		if err := s.stopAppends(tx); err != nil {
			return err
		}
	}

	put := db.Replace
	if once {
		put = db.Once
	}
	taken := db.Conflict(CodeUnitExists, "单位代码 %.40s 已被使用，请更换", u.Code)
	if err := db.RequireChange(put(tx, "code").Create(&row), "save the unit", taken); err != nil {
		return err
	}

	if old.Path != u.Path {
		if err := projection.RecomputeAreas(tx, u.Code); err != nil {
			return err
		}
	}

	var namesakes int64
	err = tx.Model(&unittable.Row{}).
		Where("district = ? AND (name = ? OR own_name = ?)", row.District, row.PlainName(), row.PlainName()).
		Count(&namesakes).Error
	if err != nil {
		return fmt.Errorf("look for namesakes: %w", err)
	}

	if namesakes > 1 || old.OwnName != "" {
		if _, _, err := s.editTree(tx, func(record.Tree) error { return nil }); err != nil {
			return err
		}
	}

	return auditUnitRows(tx, old, row)
}

// ChangeUnit renames, disables or enables a unit, audits that, and requalifies its namesakes. It refuses an unknown or
// merged unit. No event can be appended meanwhile.
func (s *Store) ChangeUnit(ctx context.Context, code string, c record.UnitChange) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		before, after, err := s.editTree(tx, func(t record.Tree) error {
			u, known := t[code]
			switch {
			case !known:
				return db.NotFound(CodeUnit, "单位 %.40q 不存在", code)
			case u.MergedInto != "":
				return t.ErrMerged(u)
			}
			if c.Name != nil {
				u.Name, u.OwnName = *c.Name, ""
			}
			if c.Disabled != nil {
				u.Disabled = *c.Disabled
			}
			t[code] = u
			return db.CheckText(u.Name)
		})
		if err != nil {
			return err
		}
		return auditUnitChange(tx, before[code], after[code])
	})
}

// auditUnitChange converts a unit's old and new state to rows, and audits the difference between the rows.
func auditUnitChange(tx *gorm.DB, before, after record.Unit) error {
	old, err := newUnitRow(before)
	if err != nil {
		return err
	}
	now, err := newUnitRow(after)
	if err != nil {
		return err
	}
	return auditUnitRows(tx, old, now)
}

// editTree applies edit to the unit tree, adds qualifiers to equal names and stores the changed units. It keeps old
// names and paths in Former, and recomputes the areas of moved units' cases. No event can be appended until tx ends.
func (s *Store) editTree(tx *gorm.DB, edit func(record.Tree) error) (before, after record.Tree, err error) {
	if err := s.stopAppends(tx); err != nil {
		return nil, nil, err
	}

	units, err := readUnits(db.Fresh(tx))
	if err != nil {
		return nil, nil, err
	}
	before = record.TreeOf(units)
	after = maps.Clone(before)
	if err := edit(after); err != nil {
		return nil, nil, err
	}

	after.Qualify()
	var moved []string
	for _, old := range units {
		u := after[old.Code]
		if u.Name != old.Name || u.Path != old.Path {
			u.Former = append(slices.Clip(u.Former), record.FormerUnit{
				Name:  old.Name,
				Path:  old.Path,
				Until: db.Clean(s.CaseTime(tx)),
			})
		}

		if u.Path != old.Path {
			moved = append(moved, u.Code)
		}
		was, err1 := newUnitRow(old)
		row, err2 := newUnitRow(u)
		if err := errors.Join(err1, err2); err != nil {
			return nil, nil, err
		}
		if row == was {
			continue
		}
		if err := db.Replace(tx, "code").Create(&row).Error; err != nil {
			return nil, nil, fmt.Errorf("save the unit: %w", err)
		}
	}

	return before, after, projection.RecomputeAreas(tx, moved...)
}

// CaseTime returns the case time of the request that a transaction serves, or the engine time if its context
// has no audit actor.
func (s *Store) CaseTime(tx *gorm.DB) time.Time {
	if by, known := record.AuditActorOf(tx.Statement.Context); known {
		return by.At
	}
	return s.now()
}

// Units returns the whole tree, parents before children.
func (r *Reader) Units(ctx context.Context) ([]record.Unit, error) { return readUnits(r.db.Read(ctx)) }

func readUnits(q *gorm.DB) ([]record.Unit, error) {
	return db.List(q.Order("path"), "units", unittable.Row.Unit)
}

// Unit returns the unit with a code, and refuses with CodeUnit if there is none.
func (r *Reader) Unit(ctx context.Context, code string) (record.Unit, error) {
	return db.Get(r.db.Read(ctx).Where("code = ?", code), "the unit", db.NotFound(CodeUnit, "单位 %.40q 不存在", code),
		unittable.Row.Unit)
}

// inDistrict selects the rows whose column names a district, or a street that was its own district and has joined that
// one. The district may be given by the code of such a street.
func inDistrict(column, district string) db.Condition {
	return db.Where(
		"("+column+" = ? OR "+column+
			" IN (SELECT part.code FROM units AS part JOIN units AS given ON given.district = part.district"+
			" WHERE given.code = ? AND (part.joined OR part.code = part.district)))",
		district,
		district,
	)
}

// auditUnitRows audits a new unit, or a change of its name, level, parent or state. It writes nothing if none of
// these has changed.
func auditUnitRows(tx *gorm.DB, old, now unittable.Row) error {
	d := record.AuditEntry{Kind: record.AuditUnit, What: "修改单位", Thing: now.Code, Name: now.Name, Area: now.Path}
	if old.Code == "" {
		d.What = "新建单位"
	}
	d.Changes = AppendChange(d.Changes, "名称", old.PlainName(), now.PlainName())
	d.Changes = AppendChange(d.Changes, "层级", old.Level, now.Level)
	d.Changes = AppendChange(d.Changes, "上级单位", old.Parent, now.Parent)
	d.Changes = AppendChange(d.Changes, "状态", EnabledLabel(old.Disabled), EnabledLabel(now.Disabled))
	if len(d.Changes) == 0 {
		return nil
	}
	return Audit(tx, d)
}

// EnabledLabel returns the word of the audit log for an enabled or disabled unit or account.
func EnabledLabel(disabled bool) string {
	if disabled {
		return "停用"
	}
	return "在用"
}

// formerPaths returns the paths that the units under area had before each move or renaming, so it may
// include present paths.
func formerPaths(tx *gorm.DB, area string) (paths []string, err error) {
	units, err := readUnits(db.Fresh(tx).Where("former <> '' AND code IN (?)", unittable.UnderPath(tx, area)))
	for _, u := range units {
		for _, f := range u.Former {
			paths = append(paths, f.Path)
		}
	}
	return paths, err
}

// isValidPath reports whether a path has the form «/T/XW/»: unit codes between single slashes.
func isValidPath(path string) bool {
	return len(path) > 2 &&
		strings.HasPrefix(path, "/") &&
		strings.HasSuffix(path, "/") &&
		!strings.Contains(path, "//")
}
