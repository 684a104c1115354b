package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func TestScheduledDays(t *testing.T) {
	t.Parallel()
	cal := calendar.Official()
	for name, test := range map[string]struct {
		Schedule
		today, latest, next string
	}{
		"on the day": {
			Schedule: Schedule{Every: Monthly, Day: 10},
			today:    "2026-09-10",
			latest:   "2026-09-10 2026年9月",
			next:     "2026-09-10 2026年9月",
		},
		"the day before": {
			Schedule: Schedule{Every: Monthly, Day: 10},
			today:    "2026-09-09",
			latest:   "2026-08-10 2026年8月",
			next:     "2026-09-10 2026年9月",
		},
		"a shorter month": {
			Schedule: Schedule{Every: Monthly, Day: 31},
			today:    "2026-04-30",
			latest:   "2026-04-30 2026年4月",
			next:     "2026-04-30 2026年4月",
		},
		"a day off ends the month": {
			Schedule: Schedule{Every: Monthly, Day: 31},
			today:    "2026-02-01",
			latest:   "2025-12-31 2025年12月",
			next:     "2026-02-02 2026年1月",
		},
		"a Saturday that is worked": {
			Schedule: Schedule{Every: Monthly, Day: 31},
			today:    "2026-03-01",
			latest:   "2026-02-28 2026年2月",
			next:     "2026-03-31 2026年3月",
		},
		"National Day": {
			Schedule: Schedule{Every: Quarterly, Day: 1},
			today:    "2026-10-07",
			latest:   "2026-07-01 2026年第3季度",
			next:     "2026-10-08 2026年第4季度",
		},
		"the end of a quarter": {
			Schedule: Schedule{Every: Quarterly, Month: 3, Day: 31},
			today:    "2026-07-01",
			latest:   "2026-06-30 2026年第2季度",
			next:     "2026-09-30 2026年第3季度",
		},
		"last year's last month": {
			Schedule: Schedule{Every: Monthly, Day: 5, Previous: true},
			today:    "2026-01-06",
			latest:   "2026-01-05 2025年12月",
			next:     "2026-02-05 2026年1月",
		},
		"last year's last quarter": {
			Schedule: Schedule{Every: Quarterly, Day: 5, Previous: true},
			today:    "2026-01-06",
			latest:   "2026-01-05 2025年第4季度",
			next:     "2026-04-07 2026年第1季度",
		},
		"the end of a year": {
			Schedule: Schedule{Every: Yearly, Month: 12, Day: 31},
			today:    "2026-01-01",
			latest:   "2025-12-31 2025年度",
			next:     "2026-12-31 2026年度",
		},
		"New Year, about the last year": {
			Schedule: Schedule{Every: Yearly, Day: 1, Previous: true},
			today:    "2026-01-03",
			latest:   "2025-01-02 2024年度",
			next:     "2026-01-04 2025年度",
		},
	} {
		today, err := calendar.ParseDate(test.today)
		require.NoError(t, err)
		said := func(o Occurrence) string { return o.Day.String() + " " + o.Period }
		require.Equal(t, []string{test.latest, test.next}, []string{
			said(test.Latest(cal, today)),
			said(test.Next(cal, today, 1)[0]),
		}, name)
	}

	require.True(t, (&Schedule{Every: Yearly, Day: 1}).Next(cal, calendar.DateOf(Friday), 10)[9].Provisional)
}

// Asked every day, a schedule names each period once, on a working day.
func TestAScheduleSkipsNoPeriod(t *testing.T) {
	t.Parallel()
	cal, from := calendar.Official(), calendar.Date{Year: 2025, Month: 1, Day: 1}
	for _, every := range []Cycle{Monthly, Quarterly, Yearly} {
		for _, day := range []int{1, 15, 29, 31} {
			s := &Schedule{Every: every, Month: every.months(), Day: day}
			last := s.Latest(cal, from)
			for n := range 1200 {
				if o := s.Latest(cal, from.AddDays(n)); o != last {
					require.Equal(t, last.First.AddMonths(every.months()), o.First, s)
					require.Equal(t, from.AddDays(n), o.Day, s)
					last = o
				}
			}
		}
	}
}

func TestFlawsOfASchedule(t *testing.T) {
	t.Parallel()
	scheduled := func() *Definition {
		d := WithFields(Field{Name: "place", Type: procedure.FieldUnit, Level: procedure.Community})
		d.Form = []Field{{Name: "matter", Title: "哪一期", Type: procedure.FieldText}, *d.Field("place")}
		d.Format = Format
		d.Title = "{place}{matter}"
		d.Starts = []procedure.Role{procedure.CommunityDirector}
		d.Schedule = &Schedule{Every: Quarterly, Day: 5, PeriodField: "matter", UnitField: "place"}
		return d
	}
	require.Empty(t, Check(scheduled()).Flaws)

	sites := Field{
		Name:     "sites",
		Title:    "检查场所",
		Type:     procedure.FieldChoices,
		Optional: true,
		Choices:  []Choice{{Title: "楼道"}, {Title: "车棚"}},
	}
	count := func(least int64) Field {
		return Field{
			Name:     "total",
			Title:    "场所数",
			Type:     procedure.FieldNumber,
			Optional: true,
			Least:    least,
			Computed: &Computed{Op: OpCount, Of: []string{"sites"}},
		}
	}
	unbounded := scheduled()
	unbounded.Form = append(unbounded.Form, sites, count(0))
	require.Empty(t, Check(unbounded).Flaws)

	for says, plant := range map[string]func(*Definition){
		"月份":       func(d *Definition) { d.Schedule.Month = 4 },
		"1 至 31 日": func(d *Definition) { d.Schedule.Day = 0 },
		"期次字段":     func(d *Definition) { d.Field("matter").Most = 8 },
		"单位字段":     func(d *Definition) { d.Field("place").Level = procedure.Street },
		"请指定发起范围":  func(d *Definition) { d.Starts[0] = procedure.DepartmentClerk },
		"标题须包含":    func(d *Definition) { d.Title = "{matter}" },
		"无人填表": func(d *Definition) {
			d.Form = append(d.Form, Field{Name: "why", Title: "理由", Type: procedure.FieldText})
		},
		"须达到 1": func(d *Definition) { d.Form = append(d.Form, sites, count(1)) },
		"「理由」": func(d *Definition) {
			why := Field{Name: "why", Title: "理由", Type: procedure.FieldText}
			why.When = []Test{{Of: "total", AtLeast: new(int64(0))}}
			d.Form = append(d.Form, sites, count(0), why)
		},
		"子办件的发起岗位": func(d *Definition) { Insert(d, "done", Line{Name: "vote", Open: &Open{Kind: VoteKind}}) },
	} {
		d := scheduled()
		plant(d)
		require.Contains(t, string(MustMarshal(Check(d).Flaws)), says)
	}
}
