package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

// refusalOf is why a definition refuses a field at a stage that opened on 2026-06-10. Today is 2026-06-20.
func refusalOf(t *testing.T, d *flow.Definition, stage, field, form string) string {
	t.Helper()
	p, err := flow.Publish(d.Text(), "XW", "xw-own", 1)
	require.NoError(t, err)
	opened := calendar.Date{Year: 2026, Month: 6, Day: 10}

	r, err := flow.FormIntake{
		Reads:     flowtest.NoEarlierCases{},
		Published: p,
	}.ReadForm(
		t.Context(),
		[]byte("{"+form+"}"),
		procedure.Filer{
			Stage:  stage,
			Opened: opened.End().Add(-1e9),
		},
		opened.AddDays(10).Start(),
	)
	require.NoError(t, err)

	for _, f := range r.Findings {
		if f.Field == field && f.Level == procedure.Block {
			return f.Message
		}
	}

	return ""
}

func TestTemplatesRefuseImpossibleDaysAndTotals(t *testing.T) {
	t.Parallel()
	for _, row := range [][5]string{
		{"membership", "admit", "admitted_on", `"admitted_on":"2025-06-09"`, ""},
		{"membership", "admit", "admitted_on", `"admitted_on":"2026-06-20"`, ""},
		{
			"membership",
			"admit",
			"admitted_on",
			`"admitted_on":"2026-06-21"`,
			"「接收大会的日期」须为已发生的日期，不得晚于今天 2026年6月20日（周六）",
		},
		{
			"membership",
			"regular",
			"regular_on",
			`"probation_ends":"2026-06-15","regular_on":"2026-06-14"`,
			"「转正大会的日期」不得早于「一年预备期满的日期」（2026年6月15日）",
		},
		{"membership", "regular", "regular_on", `"probation_ends":"2026-06-15","regular_on":"2026-06-15"`, ""},
		{"membership", "regular", "regular_on", `"probation_ends":"2025-12-10","regular_on":"2025-12-11"`, ""},
		{"expenses", "", "receipts.0.day", `"receipts":[{"day":"2026-06-20"}]`, ""},
		{
			"expenses",
			"",
			"receipts.0.day",
			`"receipts":[{"day":"2026-06-21"}]`,
			"「票据明细」第 1 行：「开票日期」须为已发生的日期，不得晚于今天 2026年6月20日（周六）",
		},
		{
			"relief",
			"inquiry",
			"deducted",
			`"advanced":150000,"amount":149999`,
			"「已先行发放的金额」不得多于「核定金额」，按所填内容计算为 1,500.00 元",
		},
		{"relief", "inquiry", "deducted", `"advanced":150000,"amount":150000`, ""},
	} {
		require.Equal(t, row[4], refusalOf(t, library.Template(row[0]), row[1], row[2], row[3]), row[3])
	}

	require.Equal(t, int64(50_001),
		flowtest.ReadAt(t, "relief", "inquiry", `"advanced":150000,"amount":200001`).Derived["remainder"])
	require.Equal(t, int64(200_001), flowtest.ReadAt(t, "relief", "inquiry", `"amount":200001`).Derived["remainder"])
}

func TestADayDuringAStageIsNotBeforeItsOpening(t *testing.T) {
	t.Parallel()
	d := flowtest.TemplateOfFormat9("membership")
	require.Empty(t, refusalOf(t, d, "admit", "admitted_on", `"admitted_on":"2026-06-10"`))
	require.Equal(t, "「接收大会的日期」不得早于 2026年6月10日（周三），即办件到达「接收预备党员的大会」环节的日期",
		refusalOf(t, d, "admit", "admitted_on", `"admitted_on":"2026-06-09"`))
}

func TestOnlyAnEnteredDateCanHaveHappened(t *testing.T) {
	t.Parallel()
	for field, how := range map[string]flow.Happened{
		"candidate":      flow.ByToday,
		"probation_ends": flow.ByToday,
		"admitted_on":    "yesterday",
	} {
		d := library.Template("membership")
		d.Field(field).Happened = how
		require.Equal(t, "form.happened", checker.Check(d).Flaws[0].Code, field)
	}
}

func TestACopyKeepsThePeriodsOfAdmission(t *testing.T) {
	t.Parallel()
	require.Empty(t, checker.CheckLaw(library.Template("membership")))
	for name, change := range map[string]func(*flow.Definition){
		"shorter": func(d *flow.Definition) {
			d.Field("probation_ends").Computed.Period = &flow.Period{N: 6, Unit: calendar.Month}
		},
		"unbounded": func(d *flow.Definition) { d.Field("regular_on").Within = "" },
		"postdated": func(d *flow.Definition) { d.Field("admitted_on").Happened = "" },
		"half year": func(d *flow.Definition) { d.Line("full_year").Wait.Until = "half_ends" },
		"late talk": func(d *flow.Definition) {
			d.Stage("interview").Due = ""
			d.Stage("interview").Within = []flow.Period{{N: 2, Unit: calendar.Month}}
		},
	} {
		d := library.Template("membership")
		change(d)
		require.NotEmpty(t, checker.CheckLaw(d), name)
	}
}

func TestAFailedCountGivesItsFigures(t *testing.T) {
	t.Parallel()
	r := flowtest.ReadAt(t, "membership", "admit", `"entitled":10,"attending":5,"in_favour":6`)
	d := r.Definition
	require.Equal(t, "「其中到会的人数」为 5，未超过「应到会有表决权的正式党员数」10 的 1/2",
		d.ExplainFailedCount(*d.Line("few_attending"), r.Values))
	require.Empty(t, d.ExplainFailedCount(*d.Line("few_in_favour"), r.Values))
}

func TestARefusalOfReliefNamesWhoDecidedAndTheAdvance(t *testing.T) {
	t.Parallel()
	d := library.Template("relief").Expand()
	values := flow.Values{
		{Name: "advance", Is: "paid"},
		{Name: "large", Is: "object"},
		d.Field("advanced").ValueOfNumber(100_000),
	}
	letter := d.Letter(*d.Line(d.Stage("large").Answer(procedure.Object).Then), values)
	require.Equal(t, "{large.unit}", letter.Signed)
	require.Contains(t, letter.Fill(letter.Text), "此前已向您先行发放 1,000.00 元。")
	require.Equal(t, "2026年9月7日起（周一开会）", procedure.WithoutWeekdays("2026年9月7日（周一）起（周一开会）"))
}
