package store

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// errPreview rolls back the transaction of a preview.
var errPreview = errors.New("preview")

// Reorganise moves or merges a unit with all that belongs to it, in one transaction. A preview does the same and rolls it back.
func (s *Store) Reorganise(ctx context.Context, r record.Reorganisation) (record.Reorganised, error) {
	var o *reorganiser
	err := s.db.Transaction(ctx, func(tx *gorm.DB) error {
		o = &reorganiser{Reorganisation: r, store: s, tx: tx, day: calendar.DateOf(s.caseTime(tx))}
		if err := o.run(); err != nil || !r.Preview {
			return err
		}
		return errPreview
	})
	switch {
	case errors.Is(err, errPreview):
		return o.out, nil
	case err != nil:
		return record.Reorganised{}, err
	}
	return o.out, s.ReadPublished(ctx)
}

// reorganiser carries out one Reorganisation and describes each of its effects.
type reorganiser struct {
	record.Reorganisation
	store         *Store
	tx            *gorm.DB
	day           calendar.Date
	before, after record.Tree
	moved         []string // codes of the units whose path changes
	out           record.Reorganised
}

func (o *reorganiser) say(format string, args ...any) {
	o.out.Changes = append(o.out.Changes, fmt.Sprintf(format, args...))
}

func (o *reorganiser) run() (err error) {
	if err := lockAdmins(o.tx); err != nil { // in the order of Staff
		return err
	}
	o.before, o.after, err = o.store.editTree(o.tx, func(t record.Tree) error {
		if err := o.requireGoverned(t); err != nil {
			return err
		}
		return t.Reorganise(o.Reorganisation)
	})
	if err != nil {
		return err
	}
	for _, code := range slices.Sorted(maps.Keys(o.after)) {
		if o.after[code].Path != o.before[code].Path {
			o.moved = append(o.moved, code)
		}
	}
	steps := []func() error{o.describeUnits, o.describeCases, o.moveRegisters, o.movePending, o.moveTrust}
	switch {
	case o.Merge:
		steps = append(steps, o.nameOwnCases, o.mergePosts)
	case o.before[o.Unit].Alone():
		steps = append(steps, o.nameDepartments, o.joinDefinitions, o.withdrawRules, o.joinRules, o.joinList, o.joinIndicators, o.joinDocumentTemplates, o.joinCustomPosts, o.joinPosts)
	case o.before[o.Unit].District != o.after[o.Unit].District:
		o.say("以后发起的办件用「%s」的编号、清单、规则包和事项；在办的仍按原来的规则办完，区里的环节仍由「%s」办理。",
			o.after[o.after[o.Unit].District].Name, o.before[o.before[o.Unit].District].Name)
	}
	for _, step := range append(steps, o.audit) {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// requireGoverned refuses units outside the caller's area. The administrator of a street that is alone may also move it into a
// district in which nobody has ever held a post: there is nobody else to do it.
func (o *reorganiser) requireGoverned(t record.Tree) error {
	u, to := t[o.Unit], t[o.To]
	switch {
	case u.Code == "" || !strings.HasPrefix(u.Path, o.Area):
		return db.NotFound(CodeUnit, "没有代码为 %.40s 的单位，或者它不归您管", o.Unit)
	case to.Code == "":
		return db.Invalid("unit.parent", "没有代码为 %.40s 的单位，请另选一个", o.To)
	case strings.HasPrefix(to.Path, o.Area):
		return nil
	}
	var posts int64
	if err := o.tx.Model(&postRow{}).Where("unit IN (?)", subtree(o.tx, to.Path)).Count(&posts).Error; err != nil {
		return fmt.Errorf("count the posts of the district: %w", err)
	}
	if u.Alone() && to.Level == procedure.District && posts == 0 {
		return nil
	}
	return procedure.Errorf(procedure.Forbidden, "unit.outside",
		"「%s」不在您的管辖范围内。请由两边都管的市级系统管理员办理，或者请运维人员在服务器上运行 gongzhi unit move %s %s。", to.Name, u.Code, to.Code)
}

func (o *reorganiser) describeUnits() error {
	u, to := o.before[o.Unit], o.before[o.To]
	switch {
	case o.Merge:
		o.out.Summary = fmt.Sprintf("「%s」并入「%s」", u.Name, to.Name)
		o.say("「%s」停用，不能恢复。它的办件、合同、表决和选举的名单都保留，「%s」和它的上级看得到。", u.Name, to.Name)
	case u.Parent == "":
		o.out.Summary = fmt.Sprintf("「%s」划到「%s」", u.Name, to.Name)
	default:
		o.out.Summary = fmt.Sprintf("「%s」从「%s」划到「%s」", u.Name, o.before[u.Parent].Name, to.Name)
	}
	below := slices.DeleteFunc(slices.Clone(o.moved), func(code string) bool { return code == o.Unit || o.after[code].MergedInto != "" })
	if len(below) > 0 {
		o.say("%d 个下级单位一并划到「%s」。", len(below), to.Name)
	}
	if !o.Merge {
		o.say("人员、岗位、届满日期、合同和名单不变。")
	}
	for _, code := range slices.Sorted(maps.Keys(o.after)) {
		if was, is := o.before[code].Name, o.after[code].Name; was != is {
			o.say("「%s」以后写作「%s」：本区有同名单位的加上级的名称，上级也相同的加编码。可以随后改名。", was, is)
		}
	}
	return nil
}

func (o *reorganiser) describeCases() error {
	var running, tasks int64
	err := o.tx.Table(casesTable).Where("open = ? AND number IN (SELECT case_number FROM case_holders WHERE unit IN ?)", true, o.moved).Count(&running).Error
	if err == nil {
		err = o.tx.Table(tasksTable).Where("open = ? AND holder_unit = ?", true, o.Unit).Count(&tasks).Error
	}
	if err != nil {
		return fmt.Errorf("count the work of the unit: %w", err)
	}
	to := o.after[o.To].Name
	switch {
	case running == 0:
		o.say("没有在办的办件。")
	case o.Merge && tasks == 0:
		o.say("%d 件在办的办件照常办理。以后的环节由「%s」同一岗位的人接着办。", running, to)
	case o.Merge:
		o.say("%d 件在办的办件照常办理。它手上的 %d 件待办和以后的环节，由「%s」同一岗位的人接着办。", running, tasks, to)
	default:
		o.say("%d 件在办的办件照常办理，编号不变，「%s」看得到。已经发出的待办不换人。", running, to)
	}
	if u := o.before[o.Unit]; running > 0 && u.Level == procedure.Community && u.Parent != o.after[o.Unit].Parent {
		o.say("以后要所在街道办的环节交给「%s」，在办的选举也由它接着办，包括变更选举日。「%s」发起的办件仍只有它能撤销，它的采购仍由它办完。",
			o.after[o.after[o.Unit].Parent].Name, o.before[u.Parent].Name)
	}
	o.say("已办结的办件、公告和档案保留当时的名称。")
	return nil
}

// moveRegisters files the register entries of the moved units under their present district and successor.
func (o *reorganiser) moveRegisters() error {
	var entries []registerEntryRow
	if err := o.tx.Where("unit IN ?", o.moved).Find(&entries).Error; err != nil {
		return fmt.Errorf("read the registers: %w", err)
	}
	rows := map[string]bool{}
	for _, e := range entries {
		rows[e.RowID] = true
	}
	if len(rows) > 0 {
		o.say("台账里的 %d 条记录一并转到「%s」。", len(rows), o.after[o.To].Name)
	}
	return saveEntries(o.tx, entries)
}

// movePending keeps proposals and batches, which are stored by path, with their units.
func (o *reorganiser) movePending() error {
	for _, code := range o.moved {
		for _, table := range []string{"proposals", "batches"} {
			if err := o.tx.Table(table).Where("area = ?", o.before[code].Path).Update("area", o.after[code].Path).Error; err != nil {
				return fmt.Errorf("move the %s of the unit: %w", table, err)
			}
		}
	}
	return nil
}

// moveTrust keeps the first officers of a moved area trusted there. The area is stored by path.
func (o *reorganiser) moveTrust() error {
	for _, code := range o.moved {
		if err := o.tx.Model(&controlRow{}).Where("anchor = ?", o.before[code].Path).Update("anchor", o.after[code].Path).Error; err != nil {
			return fmt.Errorf("move the trust in the first officers: %w", err)
		}
	}
	return nil
}

// widenTrust trusts a first officer of a joining street in the district, of which he becomes the officer.
func (o *reorganiser) widenTrust(user string) error {
	street := o.after[o.Unit]
	if err := o.tx.Model(&controlRow{}).Where("user_id = ? AND anchor = ?", user, street.Path).Update("anchor", record.AreaOf(street)).Error; err != nil {
		return fmt.Errorf("trust the officer in the district: %w", err)
	}
	return nil
}

// audit writes the entry, and a second one for the district that the unit leaves.
func (o *reorganiser) audit() error {
	old, now := o.before[o.Unit], o.after[o.Unit]
	d := record.AuditEntry{Kind: record.AuditUnit, What: "划转单位", Thing: now.Code, Name: old.Name, Area: now.Path}
	d.Changes = differing(nil, "上级单位", o.before[old.Parent].Name, o.after[now.Parent].Name)
	if o.Merge {
		d.What, d.Changes = "合并单位", differing(nil, "并入", "", o.after[o.To].Name)
	}
	if err := audit(o.tx, d); err != nil || old.District == now.District || old.Alone() {
		return err
	}
	d.Area = o.before[old.Parent].Path
	return audit(o.tx, d)
}

// formerPaths returns the paths that the units of a subtree had before they were moved.
func formerPaths(tx *gorm.DB, area string) (paths []string, err error) {
	units, err := readUnits(fresh(tx).Where("former <> '' AND code IN (?)", subtree(tx, area)))
	for _, u := range units {
		for _, f := range u.Former {
			paths = append(paths, f.Path)
		}
	}
	return paths, err
}
