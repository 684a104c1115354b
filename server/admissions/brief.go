package admissions

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/admissions/burden"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// unfoldedLoads is the number of communities up to which the table of their loads is shown open.
const unfoldedLoads = 5

// addLoads adds to the joint meeting's task what the application's communities already carry in its weeks.
//
// It counts the whole district, whatever the reader sees, because a part would understate the load. It names no case.
func (s *Service) addLoads(ctx context.Context, c record.Case, stage string, b *hook.Brief) error {
	if stage != s.Hooks.Stages.Decision {
		return nil
	}

	stored, err := s.Reader.CaseProgress(ctx, []string{c.Number}, nil)
	if err != nil {
		return err
	}
	applied, err := s.readMatter(ctx, stored[c.Number], false)
	if isDamage(err) {
		return nil
	}
	if err != nil || applied.Start.IsZero() {
		return err
	}

	monday, sunday := applied.Weeks()
	matters, unreadable, err := s.loadMatters(ctx, record.Scope{{Everything: true}}, monday)
	if err != nil {
		return err
	}
	if len(unreadable) > 0 {
		b.Findings.Warn("admission.load_unreadable", "",
			"有 %d 件准入事项的数据无法读取，未计入社区的同期事项，请联系系统管理员", len(unreadable))
	}

	units := access.From(ctx).Units()
	loads := burden.LoadsBeside(applied, matters, units, calendar.DateOf(s.Clock.Now()))
	burdened := slicex.Filter(loads, func(load burden.Load) bool { return load.Matters > 0 })
	weeks := describeWeeks(monday, sunday)
	if len(burdened) == 0 {
		if len(unreadable) == 0 {
			b.Findings.Fine("admission.no_load", "", "%s，涉及的社区未承担其他准入事项", weeks)
		}
		return nil
	}

	t := loadTable(burdened, units)
	t.Title = fmt.Sprintf("%s，%d 个社区中有 %d 个已承担其他准入事项", weeks, len(loads), len(burdened))
	b.AddTable(t)
	b.AddLink("减负台账", "/burden?year=%d", applied.Start.Year)
	return nil
}

func describeWeeks(monday, sunday calendar.Date) string {
	if sunday.IsZero() {
		return procedure.WithoutWeekdays(monday.Long()) + "起"
	}
	return procedure.WithoutWeekdays(monday.Long() + "至" + sunday.Seen(monday.Start()))
}

// loadTable lists the loads, the heaviest first.
func loadTable(loads []burden.Load, units record.Tree) hook.BriefTable {
	t := hook.BriefTable{
		Folded: len(loads) > unfoldedLoads,
		Columns: []hook.BriefColumn{
			{Title: "社区", Main: true},
			{Title: "同期事项", Numeric: true},
			{Title: "同期事项总工作量", Numeric: true},
		},
	}

	slices.SortStableFunc(loads, func(a, b burden.Load) int { return cmp.Compare(b.PersonDays, a.PersonDays) })
	for _, load := range loads {
		days := strconv.FormatFloat(load.PersonDays, 'f', -1, 64)
		t.AddRow(nameOf(units, load.Community), fmt.Sprintf("%d 件", load.Matters), days+" 人·天")
	}
	return t
}
