package store

import (
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/unittable"
)

// A task records the name that its unit had when it was opened. While it is open, readers are shown the present name.

// HolderName selects the present name of a task's unit, with its successor if it was merged; it is empty if the unit
// has never changed.
const HolderName = `coalesce((SELECT coalesce(successor.name || '（原' || own.name || '）', own.name) FROM units AS own
	LEFT JOIN units AS successor ON successor.code = own.merged_into WHERE own.code = tasks.holder_unit AND own.former <> ''), '')`

// holderNames selects HolderName for an open task, and the present and the former names of its unit for a closed one.
const holderNames = `CASE WHEN tasks.open THEN ` + HolderName +
	` ELSE coalesce((SELECT name FROM units WHERE code = tasks.holder_unit), '') END,
	coalesce((SELECT former FROM units WHERE code = tasks.holder_unit), '')`

// setNameAtClosing sets the unit name of a closed task's holder to the name that the unit had when the task closed.
func setNameAtClosing(t *record.Task, unit unittable.Row) error {
	if t.ClosedAt == nil || unit.Former == "" {
		return nil
	}
	former, err := db.Decode[[]record.FormerUnit](unit.Former)
	t.Holder.UnitName = record.Unit{Name: unit.Name, Former: former}.CorrectedName(t.Holder.UnitName, *t.ClosedAt)
	return err
}

// WithUnitName returns h with UnitName set to name. It changes nothing if name is empty, or if h stands for a post that
// no unit has, because such a holder is recognised by its UnitName.
func WithUnitName(h procedure.Holder, name string) procedure.Holder {
	if name != "" && !h.IsMissing() {
		h.UnitName = name
	}
	return h
}

// RenameNextHolder replaces the unit name in c.NextWho, the title of the holder who acts next, by name if
// that holder is h.
func RenameNextHolder(c *record.Case, h procedure.Holder, name string) {
	if rest, is := strings.CutPrefix(c.NextWho, h.Title()); is && (rest == "" || rest == projection.LateOnArrival) {
		c.NextWho = WithUnitName(h, name).Title() + rest
	}
}
