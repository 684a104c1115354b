package flow_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func aged(years int) flow.Test {
	return flow.Test{Of: "born", Before: &flow.Gap{N: years, Unit: calendar.Year}}
}

func after(n int, unit calendar.Unit) flow.Test {
	return flow.Test{Of: "to", After: &flow.Gap{n, unit, "from"}}
}

func or(t flow.Test, alternatives ...flow.Test) flow.Test {
	t.Or = alternatives
	return t
}

var urgent = flow.Test{Of: "urgent", Is: []string{flow.Yes}}

func allowance() *flow.Definition {
	return flowtest.WithFields(
		flow.Field{Name: "born", Type: procedure.FieldDate},
		flow.Field{Name: "from", Type: procedure.FieldDate, Ahead: &flow.Period{N: 3, Unit: calendar.Day}},
		flow.Field{Name: "to", Type: procedure.FieldDate, Within: "from", At: "review"},
		flow.Field{Name: "sum", Type: procedure.FieldMoney},
		flow.Field{Name: "urgent", Type: procedure.FieldYes},
		flow.Field{Name: "note", Type: procedure.FieldText, Optional: true},
	)
}

func TestNewConditionsHoldAndRead(t *testing.T) {
	t.Parallel()
	over := flow.Test{Of: "sum", MoreThan: new(int64(200_000))}
	for _, c := range []struct {
		test               flow.Test
		words              string
		name, holds, fails string
	}{
		{over, "「sum」超过 2,000.00 元", "sum", "200001", "200000"},
		{flowtest.Not(over), "「sum」不超过 2,000.00 元（含）", "sum", "200000", "200001"},
		{aged(80), "「born」早于发起当天满 80 年", "born", "1946-02-28", "1946-03-01"},
		{aged(82), "「born」早于发起当天满 82 年", "born", "1944-02-29", ""},
		{flowtest.Not(after(1, calendar.Month)), "「to」晚于「from」不满 1 个月", "to", "2026-04-29", "2026-04-30"},
		{after(1, calendar.Day), "「to」晚于「from」", "to", "2026-04-01", "2026-03-31"},
		{or(urgent, flowtest.Not(over)), "「urgent」已勾选，或者「sum」不超过 2,000.00 元（含）", "sum", "5", "200001"},
	} {
		d := flowtest.AskIf(allowance(), "x", c.test)
		form := flow.Values{{Name: flow.FiledOn, Is: "2026-02-28"}, {Name: "from", Is: "2026-03-31"}}
		require.Equal(t, c.words, d.DescribeTests([]flow.Test{c.test}))
		require.True(t, form.With(flow.Value{Name: c.name, Is: c.holds}).Hold([]flow.Test{c.test}), c.words)
		require.False(t, form.With(flow.Value{Name: c.name, Is: c.fails}).Hold([]flow.Test{c.test}), c.words)
		require.Empty(t, checker.Check(d).Flaws, c.words)
		require.Subset(t, d.UsedNames(), flow.NamesIn(c.test))
		require.Subset(t, d.Dependencies(*d.Line("x")), []string{c.name})
	}

	d := flowtest.AskIf(allowance(), "x", flowtest.Not(flowtest.Reaches("sum", 200_001)))
	require.Equal(t, "「sum」不超过 2,000.00 元（含）", d.DescribeTests(d.Line("x").When))
}

func TestNewConditionsAreProven(t *testing.T) {
	t.Parallel()
	const never, malformed = "[order.unreachable x]", "[when.value x]"
	for i, c := range []struct {
		want  string
		tests []flow.Test
	}{
		{"[]", []flow.Test{aged(80), flowtest.Not(aged(85))}},
		{never, []flow.Test{aged(85), flowtest.Not(aged(80))}},
		{"[]", []flow.Test{after(1, calendar.Month), flowtest.Not(after(29, calendar.Day))}}, // in February
		{never, []flow.Test{after(1, calendar.Month), flowtest.Not(after(28, calendar.Day))}},
		{never, []flow.Test{after(1, calendar.Year), flowtest.Not(after(12, calendar.Month))}},
		{never, []flow.Test{{Of: "to", Before: &flow.Gap{1, calendar.Day, "from"}}}},
		{never, []flow.Test{{Of: "to", After: &flow.Gap{N: 3, Unit: calendar.Day}, Not: true}}},
		{"[]", []flow.Test{{Of: "to", After: &flow.Gap{N: 4, Unit: calendar.Day}, Not: true}}},
		{"[]", []flow.Test{or(urgent, aged(80)), flowtest.Not(urgent)}},
		{never, []flow.Test{or(urgent, aged(80)), flowtest.Not(urgent), flowtest.Not(aged(70))}},
		{malformed, []flow.Test{or(urgent, flow.Test{Of: "gone", Is: []string{flow.Yes}})}},
		{malformed, []flow.Test{or(urgent, or(urgent, urgent))}},
		{malformed, []flow.Test{aged(151)}},
		{malformed, []flow.Test{after(1, calendar.Workday)}},
		{malformed, []flow.Test{{Of: "born", Before: &flow.Gap{1, calendar.Day, "sum"}}}},
		{malformed, []flow.Test{{Of: "sum", Before: &flow.Gap{N: 1, Unit: calendar.Day}}}},
		{malformed, []flow.Test{{Of: "sum", MoreThan: new(int64(1<<63 - 1))}}},
	} {
		require.Equal(
			t,
			c.want,
			fmt.Sprint(
				slices.Compact(flowtest.Codes(checker.Check(flowtest.AskIf(allowance(), "x", c.tests...)).Flaws)),
			),
			i,
		)
	}

	d := flowtest.AskIf(allowance(), "x", or(urgent, aged(80)))
	d.Field("born").Only = []string{"review"}
	require.Equal(t, []string{"form.private born"}, flowtest.Codes(checker.Check(d).Flaws))
	d = allowance()
	d.Field("note").When = []flow.Test{or(urgent, urgent)}
	require.Equal(t, []string{"when.value note"}, flowtest.Codes(checker.Check(d).Flaws))
}

func TestAWayIsDatedForTheDayOfItsRehearsal(t *testing.T) {
	t.Parallel()
	tests := []flow.Test{aged(80), after(1, calendar.Month)}
	d := flowtest.AskIf(flowtest.AskIf(allowance(), "x", tests...), "y", flowtest.Not(tests[0]), flowtest.Not(tests[1]))
	today := calendar.Date{Year: 2032, Month: 2, Day: 29}
	for _, way := range checker.Check(d).Ways {
		dated := checker.ShiftToToday(d, way, today)
		require.Equal(t, today.String(), dated.Form.Get(flow.FiledOn).Is)
		for i, step := range way.Steps {
			for _, test := range tests {
				require.Equal(t, step.Form.MeetsIgnoringNot(test), dated.Steps[i].Form.MeetsIgnoringNot(test))
			}
		}
	}
}

func TestACorrectionKeepsTheDayOfFiling(t *testing.T) {
	t.Parallel()
	d := flowtest.AskIf(flowtest.WithFields(flow.Field{Name: "born", Type: procedure.FieldDate}), "x", aged(80))
	d.Form = slices.DeleteFunc(d.Form, func(f flow.Field) bool { return f.Name != "born" })
	d.Title, d.Stage("review").Corrects = "{born}", true
	published, err := flow.Publish(d.Text(), "XW", "allowance", 1)
	require.NoError(t, err)

	old := func(who procedure.Filer, now time.Time) bool {
		filing, _, err := published.Intake(flowtest.SampleDistrict{}).
			File(t.Context(), []byte(`{"born": "1946-11-21"}`), who, now)
		require.NoError(t, err)
		var facts flow.Facts
		require.NoError(t, json.Unmarshal(filing.Facts, &facts))
		return facts.Values.Hold(d.Line("x").When)
	}

	saturday := flowtest.Friday.Add(5 * time.Hour) // still Friday in UTC
	require.False(t, old(procedure.Filer{}, flowtest.Friday))
	require.True(t, old(procedure.Filer{}, saturday))
	require.False(t, old(procedure.Filer{Case: "XW-SQ-2026-001", Stage: "review", Filed: flowtest.Friday}, saturday))
}

func TestBranchesMayMeetWithDifferentClocks(t *testing.T) {
	t.Parallel()
	d := allowance()
	d.Clocks = []flow.Clock{
		{Name: "total", Title: "全程", Within: []flow.Period{{N: 9, Unit: calendar.Day}}, Basis: flowtest.Own},
	}

	flowtest.Insert(d, "done", flow.Line{Name: "start", Clock: &flow.Act{Do: flow.Start, Clock: "total"}}, flow.Line{
		Name:  "stop",
		When:  []flow.Test{urgent},
		Clock: &flow.Act{Do: flow.Stop, Clock: "total"},
	}, flowtest.Ask("meet"))
	require.Empty(t, checker.Check(d).Flaws)

	d.Stage("meet").Answers = append(d.Stage("meet").Answers, flow.Answer{
		Answer: "again",
		Label:  "重办",
		Then:   "meet",
		Clocks: []flow.Act{{Do: flow.Stop, Clock: "total"}},
	})
	require.Equal(t, []string{"clock.lost meet"}, flowtest.Codes(checker.Check(d).Flaws))
}

func TestSixTicksWithCorrectionsAreProven(t *testing.T) {
	t.Parallel()
	d, correct := library.Template("simple"), flowtest.Ask("correct")
	correct.Ask.Corrects, correct.Ask.Answers = true, []flow.Answer{{Answer: procedure.Submit, Label: "提交"}}
	d.Order = slices.Insert(d.Order, 0, correct)
	for _, c := range "abcdef" {
		d.Form = append(d.Form, flow.Field{Name: string(c), Title: string(c), Type: procedure.FieldYes})
		flowtest.AskIf(d, "if_"+string(c), flow.Test{Of: string(c), Is: []string{flow.Yes}}).
			Stage("if_" + string(c)).Back = []string{"correct"}
	}
	require.Empty(t, checker.Check(d).Flaws)
}

func TestATextMayShowAnEmptyField(t *testing.T) {
	t.Parallel()
	d := allowance()
	flowtest.Insert(d, "review", flow.Line{Name: "posted", Show: &flow.Notice{Title: "公告", Text: "{note}，{urgent}"}})
	require.Empty(t, checker.Check(d).Flaws)
	empty := d.Facts(nil, procedure.Holder{}).Values
	require.Equal(t, "（未填），否", empty.Fill("{note}，{urgent}"))
	require.False(t, empty.Hold([]flow.Test{urgent}))
	require.Equal(
		t,
		"有，否",
		d.Facts(flow.Values{{Name: "note", Is: "有"}}, procedure.Holder{}).Values.Fill("{note}，{urgent}"),
	)
	d.Field("note").At = "review"
	require.Equal(
		t,
		[]string{"text.unknown posted"},
		flowtest.Codes(checker.Check(d).Flaws),
		"nobody has been asked yet",
	)
}

func TestAFigureThatTheLawPublishesStaysRequired(t *testing.T) {
	t.Parallel()
	d := library.Template("fund")
	d.Field("scheme").Optional = true
	require.Empty(t, checker.CheckLaw(d))
	d.Field("budget").Optional = true
	require.Contains(t, fmt.Sprint(checker.CheckLaw(d)), "「预算金额」依法应予公布，须设为必填")
}

func TestAPeriodMayBeInDaysOrWorkingDaysByCase(t *testing.T) {
	t.Parallel()
	d := allowance()
	d.Stage("review").Within = []flow.Period{
		{N: 3, Unit: calendar.Day, When: []flow.Test{urgent}},
		{N: 10, Unit: calendar.Workday},
	}
	require.Empty(t, checker.Check(d).Flaws)
}
