package flow

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func aged(years int) Test { return Test{Of: "born", Before: &Gap{N: years, Unit: calendar.Year}} }

func after(n int, unit calendar.Unit) Test { return Test{Of: "to", After: &Gap{n, unit, "from"}} }

func or(t Test, alternatives ...Test) Test {
	t.Or = alternatives
	return t
}

var urgent = Test{Of: "urgent", Is: []string{Yes}}

func allowance() *Definition {
	return WithFields(
		Field{Name: "born", Type: procedure.FieldDate},
		Field{Name: "from", Type: procedure.FieldDate, Ahead: &Period{N: 3, Unit: calendar.Day}},
		Field{Name: "to", Type: procedure.FieldDate, Within: "from", At: "review"},
		Field{Name: "sum", Type: procedure.FieldMoney},
		Field{Name: "urgent", Type: procedure.FieldYes},
		Field{Name: "note", Type: procedure.FieldText, Optional: true},
	)
}

func TestNewConditionsHoldAndRead(t *testing.T) {
	t.Parallel()
	over := Test{Of: "sum", MoreThan: new(int64(200_000))}
	for _, c := range []struct {
		test               Test
		words              string
		name, holds, fails string
	}{
		{over, "「sum」超过 2,000.00 元", "sum", "200001", "200000"},
		{Not(over), "「sum」不超过 2,000.00 元（含）", "sum", "200000", "200001"},
		{aged(80), "「born」早于发起当天满 80 年", "born", "1946-02-28", "1946-03-01"},
		{aged(82), "「born」早于发起当天满 82 年", "born", "1944-02-29", ""},
		{Not(after(1, calendar.Month)), "「to」晚于「from」不满 1 个月", "to", "2026-04-29", "2026-04-30"},
		{after(1, calendar.Day), "「to」晚于「from」", "to", "2026-04-01", "2026-03-31"},
		{or(urgent, Not(over)), "「urgent」已勾选，或者「sum」不超过 2,000.00 元（含）", "sum", "5", "200001"},
	} {
		d := AskIf(allowance(), "x", c.test)
		form := Values{{Name: FiledOn, Is: "2026-02-28"}, {Name: "from", Is: "2026-03-31"}}
		require.Equal(t, c.words, d.DescribeTests([]Test{c.test}))
		require.True(t, form.With(Value{Name: c.name, Is: c.holds}).Hold([]Test{c.test}), c.words)
		require.False(t, form.With(Value{Name: c.name, Is: c.fails}).Hold([]Test{c.test}), c.words)
		require.Empty(t, Check(d).Flaws, c.words)
		require.Subset(t, d.UsedNames(), NamesIn(c.test))
		require.Subset(t, d.dependencies(*d.Line("x")), []string{c.name})
	}

	d := AskIf(allowance(), "x", Not(Reaches("sum", 200_001)))
	require.Equal(t, "「sum」不超过 2,000.00 元（含）", d.DescribeTests(d.Line("x").When))
}

func TestNewConditionsAreProven(t *testing.T) {
	t.Parallel()
	const never, malformed = "[order.unreachable x]", "[when.value x]"
	for i, c := range []struct {
		want  string
		tests []Test
	}{
		{"[]", []Test{aged(80), Not(aged(85))}},
		{never, []Test{aged(85), Not(aged(80))}},
		{"[]", []Test{after(1, calendar.Month), Not(after(29, calendar.Day))}}, // in February
		{never, []Test{after(1, calendar.Month), Not(after(28, calendar.Day))}},
		{never, []Test{after(1, calendar.Year), Not(after(12, calendar.Month))}},
		{never, []Test{{Of: "to", Before: &Gap{1, calendar.Day, "from"}}}},
		{never, []Test{{Of: "to", After: &Gap{N: 3, Unit: calendar.Day}, Not: true}}},
		{"[]", []Test{{Of: "to", After: &Gap{N: 4, Unit: calendar.Day}, Not: true}}},
		{"[]", []Test{or(urgent, aged(80)), Not(urgent)}},
		{never, []Test{or(urgent, aged(80)), Not(urgent), Not(aged(70))}},
		{malformed, []Test{or(urgent, Test{Of: "gone", Is: []string{Yes}})}},
		{malformed, []Test{or(urgent, or(urgent, urgent))}},
		{malformed, []Test{aged(151)}},
		{malformed, []Test{after(1, calendar.Workday)}},
		{malformed, []Test{{Of: "born", Before: &Gap{1, calendar.Day, "sum"}}}},
		{malformed, []Test{{Of: "sum", Before: &Gap{N: 1, Unit: calendar.Day}}}},
		{malformed, []Test{{Of: "sum", MoreThan: new(int64(1<<63 - 1))}}},
	} {
		require.Equal(t, c.want, fmt.Sprint(slices.Compact(Codes(Check(AskIf(allowance(), "x", c.tests...)).Flaws))), i)
	}

	d := AskIf(allowance(), "x", or(urgent, aged(80)))
	d.Field("born").Only = []string{"review"}
	require.Equal(t, []string{"form.private born"}, Codes(Check(d).Flaws))
	d = allowance()
	d.Field("note").When = []Test{or(urgent, urgent)}
	require.Equal(t, []string{"when.value note"}, Codes(Check(d).Flaws))
}

func TestAWayIsDatedForTheDayOfItsRehearsal(t *testing.T) {
	t.Parallel()
	tests := []Test{aged(80), after(1, calendar.Month)}
	d := AskIf(AskIf(allowance(), "x", tests...), "y", Not(tests[0]), Not(tests[1]))
	today := calendar.Date{Year: 2032, Month: 2, Day: 29}
	for _, way := range Check(d).Ways {
		dated := ShiftToToday(d, way, today)
		require.Equal(t, today.String(), dated.Form.Get(FiledOn).Is)
		for i, step := range way.Steps {
			for _, test := range tests {
				require.Equal(t, step.Form.MeetsIgnoringNot(test), dated.Steps[i].Form.MeetsIgnoringNot(test))
			}
		}
	}
}

func TestACorrectionKeepsTheDayOfFiling(t *testing.T) {
	t.Parallel()
	d := AskIf(WithFields(Field{Name: "born", Type: procedure.FieldDate}), "x", aged(80))
	d.Form = slices.DeleteFunc(d.Form, func(f Field) bool { return f.Name != "born" })
	d.Title, d.Stage("review").Corrects = "{born}", true
	published, err := Publish(d.Text(), "XW", "allowance", 1)
	require.NoError(t, err)

	old := func(who procedure.Filer, now time.Time) bool {
		filing, _, err := published.Intake(SampleDistrict{}).File(t.Context(), []byte(`{"born": "1946-11-21"}`), who, now)
		require.NoError(t, err)
		var facts Facts
		require.NoError(t, json.Unmarshal(filing.Facts, &facts))
		return facts.Values.Hold(d.Line("x").When)
	}

	saturday := Friday.Add(5 * time.Hour) // still Friday in UTC
	require.False(t, old(procedure.Filer{}, Friday))
	require.True(t, old(procedure.Filer{}, saturday))
	require.False(t, old(procedure.Filer{Case: "XW-SQ-2026-001", Stage: "review", Filed: Friday}, saturday))
}

func TestBranchesMayMeetWithDifferentClocks(t *testing.T) {
	t.Parallel()
	d := allowance()
	d.Clocks = []Clock{{Name: "total", Title: "全程", Within: []Period{{N: 9, Unit: calendar.Day}}, Basis: Own}}

	Insert(d, "done", Line{Name: "start", Clock: &Act{Do: Start, Clock: "total"}}, Line{
		Name:  "stop",
		When:  []Test{urgent},
		Clock: &Act{Do: Stop, Clock: "total"},
	}, Ask("meet"))
	require.Empty(t, Check(d).Flaws)

	d.Stage("meet").Answers = append(d.Stage("meet").Answers, Answer{
		Answer: "again",
		Label:  "重办",
		Then:   "meet",
		Clocks: []Act{{Do: Stop, Clock: "total"}},
	})
	require.Equal(t, []string{"clock.lost meet"}, Codes(Check(d).Flaws))
}

func TestSixTicksWithCorrectionsAreProven(t *testing.T) {
	t.Parallel()
	d, correct := Template("simple"), Ask("correct")
	correct.Ask.Corrects, correct.Ask.Answers = true, []Answer{{Answer: procedure.Submit, Label: "提交"}}
	d.Order = slices.Insert(d.Order, 0, correct)
	for _, c := range "abcdef" {
		d.Form = append(d.Form, Field{Name: string(c), Title: string(c), Type: procedure.FieldYes})
		AskIf(d, "if_"+string(c), Test{Of: string(c), Is: []string{Yes}}).
			Stage("if_" + string(c)).Back = []string{"correct"}
	}
	require.Empty(t, Check(d).Flaws)
}

func TestATextMayShowAnEmptyField(t *testing.T) {
	t.Parallel()
	d := allowance()
	Insert(d, "review", Line{Name: "posted", Show: &Notice{Title: "公告", Text: "{note}，{urgent}"}})
	require.Empty(t, Check(d).Flaws)
	empty := d.Facts(nil, procedure.Holder{}).Values
	require.Equal(t, "（未填），否", empty.Fill("{note}，{urgent}"))
	require.False(t, empty.Hold([]Test{urgent}))
	require.Equal(t, "有，否", d.Facts(Values{{Name: "note", Is: "有"}}, procedure.Holder{}).Values.Fill("{note}，{urgent}"))
	d.Field("note").At = "review"
	require.Equal(t, []string{"text.unknown posted"}, Codes(Check(d).Flaws), "nobody has been asked yet")
}

func TestAFigureThatTheLawPublishesStaysRequired(t *testing.T) {
	t.Parallel()
	d := Template("fund")
	d.Field("scheme").Optional = true
	require.Empty(t, CheckLaw(d))
	d.Field("budget").Optional = true
	require.Contains(t, fmt.Sprint(CheckLaw(d)), "「预算金额」依法应予公布，须设为必填")
}

func TestAPeriodMayBeInDaysOrWorkingDaysByCase(t *testing.T) {
	t.Parallel()
	d := allowance()
	d.Stage("review").Within = []Period{
		{N: 3, Unit: calendar.Day, When: []Test{urgent}},
		{N: 10, Unit: calendar.Workday},
	}
	require.Empty(t, Check(d).Flaws)
}
