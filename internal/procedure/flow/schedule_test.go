package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
)

func TestScheduledDays(t *testing.T) {
	t.Parallel()
	cal := calendar.Official()
	for name, test := range map[string]struct {
		flow.Schedule
		today, latest, next string
	}{
		"on the day": {
			Schedule: flow.Schedule{Every: flow.Monthly, Day: 10},
			today:    "2026-09-10",
			latest:   "2026-09-10 2026年9月",
			next:     "2026-09-10 2026年9月",
		},
		"the day before": {
			Schedule: flow.Schedule{Every: flow.Monthly, Day: 10},
			today:    "2026-09-09",
			latest:   "2026-08-10 2026年8月",
			next:     "2026-09-10 2026年9月",
		},
		"a shorter month": {
			Schedule: flow.Schedule{Every: flow.Monthly, Day: 31},
			today:    "2026-04-30",
			latest:   "2026-04-30 2026年4月",
			next:     "2026-04-30 2026年4月",
		},
		"a day off ends the month": {
			Schedule: flow.Schedule{Every: flow.Monthly, Day: 31},
			today:    "2026-02-01",
			latest:   "2025-12-31 2025年12月",
			next:     "2026-02-02 2026年1月",
		},
		"a Saturday that is worked": {
			Schedule: flow.Schedule{Every: flow.Monthly, Day: 31},
			today:    "2026-03-01",
			latest:   "2026-02-28 2026年2月",
			next:     "2026-03-31 2026年3月",
		},
		"National Day": {
			Schedule: flow.Schedule{Every: flow.Quarterly, Day: 1},
			today:    "2026-10-07",
			latest:   "2026-07-01 2026年第3季度",
			next:     "2026-10-08 2026年第4季度",
		},
		"the end of a quarter": {
			Schedule: flow.Schedule{Every: flow.Quarterly, Month: 3, Day: 31},
			today:    "2026-07-01",
			latest:   "2026-06-30 2026年第2季度",
			next:     "2026-09-30 2026年第3季度",
		},
		"last year's last month": {
			Schedule: flow.Schedule{Every: flow.Monthly, Day: 5, Previous: true},
			today:    "2026-01-06",
			latest:   "2026-01-05 2025年12月",
			next:     "2026-02-05 2026年1月",
		},
		"last year's last quarter": {
			Schedule: flow.Schedule{Every: flow.Quarterly, Day: 5, Previous: true},
			today:    "2026-01-06",
			latest:   "2026-01-05 2025年第4季度",
			next:     "2026-04-07 2026年第1季度",
		},
		"the end of a year": {
			Schedule: flow.Schedule{Every: flow.Yearly, Month: 12, Day: 31},
			today:    "2026-01-01",
			latest:   "2025-12-31 2025年度",
			next:     "2026-12-31 2026年度",
		},
		"New Year, about the last year": {
			Schedule: flow.Schedule{Every: flow.Yearly, Day: 1, Previous: true},
			today:    "2026-01-03",
			latest:   "2025-01-02 2024年度",
			next:     "2026-01-04 2025年度",
		},
	} {
		today, err := calendar.ParseDate(test.today)
		require.NoError(t, err)
		said := func(o flow.Occurrence) string { return o.Day.String() + " " + o.Period }
		require.Equal(t, []string{test.latest, test.next}, []string{
			said(test.Latest(cal, today)),
			said(test.Next(cal, today, 1)[0]),
		}, name)
	}

	require.True(
		t,
		(&flow.Schedule{Every: flow.Yearly, Day: 1}).Next(cal, calendar.DateOf(flowtest.Friday), 10)[9].Provisional,
	)
}

// Asked every day, a schedule names each period once, on a working day.
func TestAScheduleSkipsNoPeriod(t *testing.T) {
	t.Parallel()
	cal, from := calendar.Official(), calendar.Date{Year: 2025, Month: 1, Day: 1}
	for _, every := range []flow.Cycle{flow.Monthly, flow.Quarterly, flow.Yearly} {
		for _, day := range []int{1, 15, 29, 31} {
			s := &flow.Schedule{Every: every, Month: every.Months(), Day: day}
			last := s.Latest(cal, from)
			for n := range 1200 {
				if o := s.Latest(cal, from.AddDays(n)); o != last {
					require.Equal(t, last.First.AddMonths(every.Months()), o.First, s)
					require.Equal(t, from.AddDays(n), o.Day, s)
					last = o
				}
			}
		}
	}
}

func TestFlawsOfASchedule(t *testing.T) {
	t.Parallel()
	scheduled := func() *flow.Definition {
		d := flowtest.WithFields(flow.Field{Name: "place", Type: procedure.FieldUnit, Level: procedure.Community})
		d.Form = []flow.Field{{Name: "matter", Title: "哪一期", Type: procedure.FieldText}, *d.Field("place")}
		d.Format = flow.Format
		d.Title = "{place}{matter}"
		d.Starts = []procedure.Role{procedure.CommunityDirector}
		d.Schedule = &flow.Schedule{Every: flow.Quarterly, Day: 5, PeriodField: "matter", UnitField: "place"}
		return d
	}
	require.Empty(t, checker.Check(scheduled()).Flaws)

	sites := flow.Field{
		Name:     "sites",
		Title:    "检查场所",
		Type:     procedure.FieldChoices,
		Optional: true,
		Choices:  []flow.Choice{{Title: "楼道"}, {Title: "车棚"}},
	}
	count := func(least int64) flow.Field {
		return flow.Field{
			Name:     "total",
			Title:    "场所数",
			Type:     procedure.FieldNumber,
			Optional: true,
			Least:    least,
			Computed: &flow.Computed{Op: flow.OpCount, Of: []string{"sites"}},
		}
	}
	unbounded := scheduled()
	unbounded.Form = append(unbounded.Form, sites, count(0))
	require.Empty(t, checker.Check(unbounded).Flaws)

	for says, plant := range map[string]func(*flow.Definition){
		"月份":       func(d *flow.Definition) { d.Schedule.Month = 4 },
		"1 至 31 日": func(d *flow.Definition) { d.Schedule.Day = 0 },
		"期次字段":     func(d *flow.Definition) { d.Field("matter").Most = 8 },
		"单位字段":     func(d *flow.Definition) { d.Field("place").Level = procedure.Street },
		"请指定发起范围":  func(d *flow.Definition) { d.Starts[0] = procedure.DepartmentClerk },
		"标题须包含":    func(d *flow.Definition) { d.Title = "{matter}" },
		"无人填表": func(d *flow.Definition) {
			d.Form = append(d.Form, flow.Field{Name: "why", Title: "理由", Type: procedure.FieldText})
		},
		"须达到 1": func(d *flow.Definition) { d.Form = append(d.Form, sites, count(1)) },
		"「理由」": func(d *flow.Definition) {
			why := flow.Field{Name: "why", Title: "理由", Type: procedure.FieldText}
			why.When = []flow.Test{{Of: "total", AtLeast: new(int64(0))}}
			d.Form = append(d.Form, sites, count(0), why)
		},
		"子办件的发起岗位": func(d *flow.Definition) {
			flowtest.Insert(d, "done", flow.Line{Name: "vote", Open: &flow.Open{Kind: flow.VoteKind}})
		},
	} {
		d := scheduled()
		plant(d)
		require.Contains(t, string(flow.MustMarshal(checker.Check(d).Flaws)), says)
	}
}
