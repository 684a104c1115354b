package store

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/unittable"
)

// A task records the name that its unit had when it was opened. While it is open, readers are shown the present name.

// holderName selects the present name of a task's unit, with its successor if it was merged; it is empty if the unit
// has never changed.
const holderName = `coalesce((SELECT coalesce(successor.name || '（原' || own.name || '）', own.name) FROM units AS own
	LEFT JOIN units AS successor ON successor.code = own.merged_into WHERE own.code = tasks.holder_unit AND own.former <> ''), '')`

// holderNames selects holderName for an open task, and the present and the former names of its unit for a closed one.
const holderNames = `CASE WHEN tasks.open THEN ` + holderName +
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

// withUnitName returns h with UnitName set to name. It changes nothing if name is empty, or if h stands for a post that
// no unit has, because such a holder is recognised by its UnitName.
func withUnitName(h procedure.Holder, name string) procedure.Holder {
	if name != "" && !h.IsMissing() {
		h.UnitName = name
	}
	return h
}

// renameNextHolder replaces the unit name in c.NextWho, the title of the holder who acts next, by name if
// that holder is h.
func renameNextHolder(c *record.Case, h procedure.Holder, name string) {
	if rest, is := strings.CutPrefix(c.NextWho, h.Title()); is && (rest == "" || rest == projection.LateOnArrival) {
		c.NextWho = withUnitName(h, name).Title() + rest
	}
}

// showPresentHolderNames sets Holder.UnitName of the unfinished tasks to the unit's present name. It writes
// nothing to the database.
func (r *Reader) showPresentHolderNames(ctx context.Context, tasks []record.Task) error {
	open := map[string]*record.Task{}
	for i, t := range tasks {
		if t.Unfinished() {
			open[t.ID] = &tasks[i]
		}
	}

	if len(open) == 0 {
		return nil
	}
	var rows []struct{ ID, Name string }

	err := r.db.Read(ctx).Table(projection.TasksTable).
		Select("id, "+holderName+" AS name").
		Where("id IN ?", slices.Collect(maps.Keys(open))).
		Scan(&rows).Error
	if err != nil {
		return fmt.Errorf("read the names of the holders: %w", err)
	}

	for _, row := range rows {
		open[row.ID].Holder = withUnitName(open[row.ID].Holder, row.Name)
	}
	return nil
}

// renameNextHolders updates each case's NextWho (who acts next) to the unit's present name. It writes
// nothing to the database.
func (r *Reader) renameNextHolders(ctx context.Context, cases []record.Case) error {
	var numbers []string
	waiting := map[string]*record.Case{}
	for i, c := range cases {
		if c.NextWho != "" {
			numbers = append(numbers, c.Number)
			waiting[c.Number] = &cases[i]
		}
	}

	if len(numbers) == 0 {
		return nil
	}

	var changed []string
	if err := r.db.Read(ctx).Model(&unittable.Row{}).
		Where("former <> ''").
		Pluck("code", &changed).Error; err != nil || len(changed) == 0 {
		return err
	}

	var rows []struct{ CaseNumber, Holder, Name string }
	err := r.db.Read(ctx).Table(projection.TasksTable).
		Select("case_number, ? AS holder, "+holderName+" AS name", r.db.BodyMember("holder")).
		Where("case_number IN ? AND "+projection.StillOpen+" AND "+holderName+" <> ''", numbers).
		Scan(&rows).Error
	if err != nil {
		return fmt.Errorf("read the renamed holders: %w", err)
	}

	for _, row := range rows {
		if h, err := db.Decode[procedure.Holder](row.Holder); err == nil { // a damaged task has no holder
			renameNextHolder(waiting[row.CaseNumber], h, row.Name)
		}
	}

	return nil
}
