package store

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/unittable"
)

// Reorganiser is one Reorganisation in progress. Each store has steps that change its tables and describe the effects.
type Reorganiser struct {
	record.Reorganisation
	store         *Store
	TX            *gorm.DB
	Day           calendar.Date
	Before, After record.Tree
	Moved         []string // codes of the units whose path changes
	Out           record.Reorganised
}

// AddEffect adds a sentence to the effects that the user is shown. The commands unit move and unit merge print them
// and the summary, and scripts read that, so the words stay.
func (o *Reorganiser) AddEffect(format string, args ...any) {
	o.Out.Changes = append(o.Out.Changes, fmt.Sprintf(format, args...))
}

// Now returns the case time.
func (o *Reorganiser) Now() time.Time { return o.store.CaseTime(o.TX) }

// BeginReorganisation changes the tree of units in the caller's transaction. The caller then runs the steps
// that follow from it.
func (s *Store) BeginReorganisation(tx *gorm.DB, r record.Reorganisation) (_ *Reorganiser, err error) {
	o := &Reorganiser{Reorganisation: r, store: s, TX: tx, Day: calendar.DateOf(s.CaseTime(tx))}
	o.Before, o.After, err = s.editTree(tx, func(t record.Tree) error {
		if err := o.requireOwnArea(t); err != nil {
			return err
		}
		return t.Reorganise(r)
	})
	if err != nil {
		return nil, err
	}
	o.Moved = slicex.Filter(slices.Sorted(maps.Keys(o.After)), func(code string) bool {
		return o.After[code].Path != o.Before[code].Path
	})
	return o, nil
}

// requireOwnArea refuses if the unit or its destination is outside the caller's area. As an exception, a
// standalone street's administrator may move the street into a district in which nobody has ever held a post,
// because nobody else could.
func (o *Reorganiser) requireOwnArea(t record.Tree) error {
	u, to := t[o.Unit], t[o.To]
	switch {
	case u.Code == "" || !strings.HasPrefix(u.Path, o.Area):
		return db.NotFound(CodeUnit, "代码为 %.40s 的单位不存在或不在您的管理范围内", o.Unit)
	case to.Code == "":
		return db.Invalid("unit.parent", "未找到代码为 %.40s 的单位，请重新选择", o.To)
	case strings.HasPrefix(to.Path, o.Area):
		return nil
	}

	var posts int64
	if err := o.TX.Table("posts").
		Where("unit IN (?)", unittable.UnderPath(o.TX, to.Path)).
		Count(&posts).
		Error; err != nil {
		return fmt.Errorf("count the posts of the district: %w", err)
	}
	if u.IsStandaloneStreet() && to.Level == procedure.District && posts == 0 {
		return nil
	}

	return procedure.Errorf(procedure.Forbidden, "unit.outside",
		"「%s」不在您的管辖范围内。请由同时管辖双方的市级系统管理员办理，或请运维人员在服务器上运行 gongzhi unit move %s %s。",
		to.Name, u.Code, to.Code)
}

// DescribeUnits sets the summary of a reorganisation, and adds to its effects what becomes of the
// units and their names.
func DescribeUnits(o *Reorganiser) error {
	u, to := o.Before[o.Unit], o.Before[o.To]
	switch {
	case o.Merge:
		o.Out.Summary = fmt.Sprintf("「%s」并入「%s」", u.Name, to.Name)
		o.AddEffect("「%s」停用，不能恢复。它的办件、合同、表决和选举的名单都保留，「%s」和它的上级看得到。",
			u.Name, to.Name)
	case u.Parent == "":
		o.Out.Summary = fmt.Sprintf("「%s」划到「%s」", u.Name, to.Name)
	default:
		o.Out.Summary = fmt.Sprintf("「%s」从「%s」划到「%s」", u.Name, o.Before[u.Parent].Name, to.Name)
	}

	below := slices.DeleteFunc(slices.Clone(o.Moved), func(code string) bool {
		return code == o.Unit || o.After[code].MergedInto != ""
	})
	if len(below) > 0 {
		o.AddEffect("%d 个下级单位一并划到「%s」。", len(below), to.Name)
	}
	if !o.Merge {
		o.AddEffect("人员、岗位、届满日期、合同和名单不变。")
	}

	for _, code := range slices.Sorted(maps.Keys(o.After)) {
		if was, is := o.Before[code].Name, o.After[code].Name; was != is {
			o.AddEffect("「%s」以后写作「%s」：本区有同名单位的加上级的名称，上级也相同的加编码。可以随后改名。",
				was, is)
		}
	}

	return nil
}

// DescribeNewDistrict adds the effect that a moved unit's new cases use the new district's rules, and its
// running ones the old.
func DescribeNewDistrict(o *Reorganiser) error {
	o.AddEffect(
		"以后发起的办件用「%s」的编号、清单、规则包和事项；在办的仍按原来的规则办完，区里的环节仍由「%s」办理。",
		o.After[o.After[o.Unit].District].Name, o.Before[o.Before[o.Unit].District].Name,
	)
	return nil
}

// DescribeCases adds to a reorganisation's effects what becomes of the running cases and open tasks.
func DescribeCases(o *Reorganiser) error {
	var running, tasks int64
	err := o.TX.Table(projection.CasesTable).
		Where("open = ? AND number IN (SELECT case_number FROM case_holders WHERE unit IN ?)", true, o.Moved).
		Count(&running).Error
	if err != nil {
		return fmt.Errorf("count the work of the unit: %w", err)
	}

	err = o.TX.Table(projection.TasksTable).Where("open = ? AND holder_unit = ?", true, o.Unit).Count(&tasks).Error
	if err != nil {
		return fmt.Errorf("count the work of the unit: %w", err)
	}

	to := o.After[o.To].Name
	switch {
	case running == 0:
		o.AddEffect("没有在办的办件。")
	case o.Merge && tasks == 0:
		o.AddEffect("%d 件在办的办件照常办理。以后的环节由「%s」同一岗位的人接着办。", running, to)
	case o.Merge:
		o.AddEffect("%d 件在办的办件照常办理。它手上的 %d 件待办和以后的环节，由「%s」同一岗位的人接着办。",
			running, tasks, to)
	default:
		o.AddEffect("%d 件在办的办件照常办理，编号不变，「%s」看得到。已经发出的待办不换人。", running, to)
	}

	if u := o.Before[o.Unit]; running > 0 && u.Level == procedure.Community && u.Parent != o.After[o.Unit].Parent {
		o.AddEffect("以后要所在街道办的环节交给「%s」，在办的选举也由它接着办，包括变更选举日。「%s」发起的办件仍只有它能撤销，它的采购仍由它办完。",
			o.After[o.After[o.Unit].Parent].Name, o.Before[u.Parent].Name)
	}
	o.AddEffect("已办结的办件、公告和档案保留当时的名称。")
	return nil
}

// AuditReorganisation writes the audit entry of a move or merge, and a second one in the district that the
// unit leaves, if any.
func AuditReorganisation(o *Reorganiser) error {
	old, now := o.Before[o.Unit], o.After[o.Unit]
	d := record.AuditEntry{Kind: record.AuditUnit, What: "划转单位", Thing: now.Code, Name: old.Name, Area: now.Path}
	d.Changes = AppendChange(nil, "上级单位", o.Before[old.Parent].Name, o.After[now.Parent].Name)
	if o.Merge {
		d.What, d.Changes = "合并单位", AppendChange(nil, "并入", "", o.After[o.To].Name)
	}
	if err := Audit(o.TX, d); err != nil || old.District == now.District || old.IsStandaloneStreet() {
		return err
	}
	d.Area = o.Before[old.Parent].Path
	return Audit(o.TX, d)
}

// DescribeOwnCases adds an effect that lists a merged community's running elections and votes, which go on though its
// committee is gone.
func DescribeOwnCases(o *Reorganiser) error {
	kinds := slicex.FilterMap(o.store.Reader().Catalog(), func(p procedure.Procedure) (procedure.Kind, bool) {
		return p.Kind, p.Voters != ""
	})
	var numbers []string

	err := o.TX.Table(projection.CasesTable).
		Joins("JOIN filings ON filings.case_number = cases.number").
		Where("cases.open = ? AND cases.kind IN ?", true, kinds).
		Where("(cases.unit = ? OR filings.form LIKE ?)", o.Unit, jsonlike.FormNamesUnit(o.Unit)).
		Order("cases.number").
		Pluck("cases.number", &numbers).Error
	if err != nil {
		return fmt.Errorf("read the elections and votes of the unit: %w", err)
	}

	if len(numbers) > 0 && o.Before[o.Unit].Level == procedure.Community {
		o.AddEffect("「%s」的选举、表决和公约还有在办的：%s。它们不会自动结束，不该再办的请终止；它的换届结束以前，「%s」不能部署换届。",
			o.Before[o.Unit].Name, strings.Join(numbers, "、"), o.After[o.To].Name)
	}
	return nil
}
