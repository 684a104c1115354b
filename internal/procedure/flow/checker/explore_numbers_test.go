package checker

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/solver"
	"gongzhi/test/need"
)

func TestABoundedFieldReachesEveryThreshold(t *testing.T) {
	t.Parallel()
	fund := library.Template("fund")
	large := flowtest.Ask("large")
	large.When = []flow.Test{flowtest.Reaches("budget", 5_000_000)}
	flowtest.Insert(fund, "few_ayes", large)
	require.Empty(t, Check(fund).Flaws)

	bounded := func(most int64) *flow.Definition {
		return flowtest.AskIf(flowtest.WithFields(
			flow.Field{Name: "all", Type: procedure.FieldNumber, Most: most},
			flow.Field{
				Name:   "came",
				Type:   procedure.FieldNumber,
				Within: "all",
				At:     "review",
			},
		), "large", flowtest.Reaches("came", 100))
	}
	require.Empty(t, Check(bounded(100)).Flaws)
	require.Equal(t, []string{"order.unreachable large"}, flowtest.Codes(Check(bounded(99)).Flaws))
}

func TestAStageWithoutAnAnswerForLargeSumsIsRefused(t *testing.T) {
	t.Parallel()
	d := flowtest.WithFields(flow.Field{Name: "quota", Type: procedure.FieldMoney}, flow.Field{
		Name:   "sum",
		Type:   procedure.FieldMoney,
		Within: "quota",
	})
	for i := range d.Stage("review").Answers {
		d.Stage("review").Answers[i].When = []flow.Test{flowtest.Not(flowtest.Reaches("sum", 1_000_000))}
	}
	flaws := Check(d).Flaws
	require.Equal(t, []string{"answer.none review"}, flowtest.Codes(flaws))
	require.Contains(t, flaws[0].Message, "（例如：「quota」为 10,000.00 元、「sum」为 10,000.00 元）")
	d.Field("quota").Most = 999_999
	require.Empty(t, Check(d).Flaws)
}

func TestAnEarlierValueThatLeavesNoWayOnIsADeadEnd(t *testing.T) {
	t.Parallel()
	counted := func(at string) *flow.Definition {
		d := flowtest.WithFields(flow.Field{Name: "all", Type: procedure.FieldNumber, At: at}, flow.Field{
			Name:   "came",
			Type:   procedure.FieldNumber,
			Within: "all",
			At:     "count",
		})
		flowtest.Insert(
			d,
			"done",
			flowtest.Ask("count"),
			flow.Line{Name: "few", When: []flow.Test{flowtest.Not(flowtest.Reaches("came", 10))}, Go: "count"},
		)
		return d
	}
	require.Contains(t, fmt.Sprint(Check(counted("")).Flaws), "order.dead_end", "fewer than ten are entitled")
	require.Empty(t, Check(counted("count")).Flaws)
}

// Propagation alone would raise these values step by step to ten thousand billion.
func TestContradictorySharesAreDecidedAtOnce(t *testing.T) {
	t.Parallel()
	flaws := func(tests ...flow.Test) []string {
		return flowtest.Codes(
			Check(flowtest.AskIf(flowtest.WithFields(flow.Field{Name: "a", Type: procedure.FieldMoney},
				flow.Field{Name: "b", Type: procedure.FieldMoney}), "x", tests...)).Flaws,
		)
	}
	require.Equal(t, []string{"order.unreachable x"},
		flaws(flowtest.ShareOf("b", 1, 2, true, "a"), flowtest.Not(flowtest.ShareOf("b", 2, 4, true, "a"))))
	require.Equal(t, []string{"order.unreachable x"},
		flaws(flowtest.ShareOf("b", 999, 1000, false, "a"), flowtest.Not(flowtest.ShareOf("b", 998, 999, false, "a"))))
	require.Empty(
		t,
		flaws(
			flowtest.ShareOf("b", 1, 3, false, "a"),
			flowtest.Not(flowtest.ShareOf("b", 1, 3, true, "a")),
			flowtest.Reaches("a", 9_999_999_999_998),
		),
	)
}

// randomNumbers is a definition with small numbers, filled in at the filing and at two stages.
func randomNumbers(r *rand.Rand) (*flow.Definition, []flow.Test) {
	var fields []flow.Field
	var tests []flow.Test
	stage := 0
	for i := range 2 + r.IntN(3) {
		stage = min(2, stage+r.IntN(2))
		f := flow.Field{
			Name:     fmt.Sprint("n", i),
			Type:     procedure.FieldNumber,
			Most:     1 + r.Int64N(5),
			At:       []string{"", "review", "second"}[stage],
			Optional: r.IntN(5) == 0,
		}

		if i > 0 && r.IntN(3) > 0 {
			f.Within = fields[r.IntN(i)].Name
		}

		for range r.IntN(3) {
			den := 1 + r.Int64N(4)
			if i > 0 && r.IntN(2) == 0 {
				tests = append(
					tests,
					flowtest.ShareOf(f.Name, 1+r.Int64N(den), den, r.IntN(2) == 0, fields[r.IntN(i)].Name),
				)
			} else {
				tests = append(tests, flowtest.Reaches(f.Name, r.Int64N(6)))
			}
		}

		fields = append(fields, f)
	}

	return flowtest.AskIf(flowtest.AskIf(flowtest.WithFields(fields...), "second"), "last", tests...), tests
}

// lawful reports whether the intake takes the numbers of a form.
func lawful(d *flow.Definition, form flow.Values) bool {
	r := flow.NewFormReader(d, form)
	for _, v := range form {
		if f := d.Field(v.Name); f.Type == procedure.FieldNumber {
			r.CheckNumber(*f, v.Is)
		}
	}
	return len(r.Findings) == 0
}

// everyForm is explorer.forms by brute force.
func everyForm(d *flow.Definition) func(old flow.Values, stage string) []flow.Values {
	return func(old flow.Values, stage string) []flow.Values {
		all := []flow.Values{old}
		for _, f := range d.Form {
			if f.Type != procedure.FieldNumber || f.At != stage {
				continue
			}
			var next []flow.Values
			for _, form := range all {
				if f.Optional {
					next = append(next, form)
				}
				for n := range f.Most + 1 {
					next = append(next, form.With(flow.Value{Name: f.Name, Is: strconv.FormatInt(n, 10)}))
				}
			}
			all = slices.DeleteFunc(next, func(form flow.Values) bool { return !lawful(d, form) })
		}
		return all
	}
}

func TestProperty_TheCheckerFindsExactlyTheFeasibleOutcomes(t *testing.T) {
	t.Parallel()
	need.Time(t)
	r := rand.New(rand.NewPCG(1, 2))
	for range 100 {
		d, tests := randomNumbers(r)
		outcomes := func(forms func(flow.Values, string) []flow.Values) []string {
			found := map[string]bool{}
			for _, filed := range forms(nil, "") {
				for _, reviewed := range forms(filed, "review") {
					for _, form := range forms(reviewed, "second") {
						require.True(t, lawful(d, form))
						found[phrase.Join(tests, func(t flow.Test) string {
							return fmt.Sprint(form.MeetsIgnoringNot(t))
						})] = true
					}
				}
			}
			return slices.Sorted(maps.Keys(found))
		}

		want := outcomes(everyForm(d))
		require.Equal(t, want, outcomes(newExplorer(&checker{d: d}).sampleForms), "%s", d.Text())
		reachable := slices.Contains(want, phrase.Join(tests, func(flow.Test) string { return "true" }))
		require.Equal(t, reachable, len(Check(d).Flaws) == 0, "%s", d.Text())
	}
}

func TestProperty_MonthsAreSolvedAsTheyAreTested(t *testing.T) {
	t.Parallel()
	need.Time(t)
	for _, gap := range []flow.Gap{
		{N: 1, Unit: calendar.Month},
		{N: 7, Unit: calendar.Month},
		{N: 80, Unit: calendar.Year},
		{N: 3, Unit: calendar.Day},
	} {
		q := solver.AtLeastAfter(1, 0, span(gap))
		for day := int64(-30_000); day < 1500; day += 13 {
			require.True(t, q.Up(q.Down(day)) <= day && q.Up(q.Down(day)+1) > day, "%v before %s",
				gap, solver.DayOf(day))
			require.True(t, q.Adds[0] <= q.Up(day)-day && q.Up(day)-day <= q.Adds[1], "%v after %s",
				gap, solver.DayOf(day))
		}
	}
}
