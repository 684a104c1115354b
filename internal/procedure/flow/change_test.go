package flow_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// newBenefit returns an application that is paid after a month. Meanwhile the change «changed» can update its amount.
func newBenefit() *flow.Definition { return flowtest.AddChange(flowtest.NewApplication()) }

// withoutChanges returns d without the lines of its changes, and without updates.
func withoutChanges(d *flow.Definition) *flow.Definition {
	d.Order = d.Order[:slices.IndexFunc(d.Order, flow.Line.IsAnytime)]
	for _, l := range d.Lines() {
		if l.Ask != nil {
			l.Ask.Updates = nil
		}
	}
	for i, f := range d.Form {
		d.Form[i].Only = slices.DeleteFunc(f.Only, func(stage string) bool { return d.Line(stage) == nil })
	}
	return d
}

func TestAChangeRunsBesideTheOrder(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(d *flow.Definition)
		flaw   string
	}{
		"it goes back":     {func(*flow.Definition) {}, ""},
		"it ends the case": {func(d *flow.Definition) { d.Line("resumed").Go = "done" }, ""},
		"it does neither": {
			func(d *flow.Definition) { d.Order = d.Order[:len(d.Order)-1] },
			"order.open_end changed",
		},
		"it joins the order": {func(d *flow.Definition) { d.Line("resumed").Go = "month" }, "change month"},
		"the order leads to it": {
			func(d *flow.Definition) { d.Stage("review").Answers[1].Then = "changed" },
			"change changed",
		},
		"there is no execution": {
			func(d *flow.Definition) { flowtest.Remove(d, "running") },
			"order.unreachable changed",
		},
		"it moves the case": {
			func(d *flow.Definition) { d.Stage("changed").Updates = []string{"community"} },
			"change.updates changed",
		},
		"the filer raises it": {
			func(d *flow.Definition) { d.Stage("changed").Who = flow.Who{At: flow.CaseFiler} },
			"change.amount changed",
		},
		"the filer's post does": {
			func(d *flow.Definition) {
				d.Stage("changed").Also = []flow.Who{{Role: d.Starts[0], At: "communities"}}
			},
			"change.amount changed",
		},
		"it is refused after its update": {
			func(d *flow.Definition) { flowtest.ApproveChange(d) },
			"change.refused confirm",
		},
		"it is returned, and goes on": {
			func(d *flow.Definition) { flowtest.ApproveChange(d).Answers[1].Means = flow.MeansReturn },
			"change.refused confirm",
		},
		"its approval updates": {
			func(d *flow.Definition) {
				flowtest.ApproveChange(d).Updates, d.Stage("changed").Updates = []string{"amount"}, nil
			},
			"",
		},
		"an update before consent": {
			func(d *flow.Definition) { d.Stage("review").Updates = []string{"amount"} },
			"change.updates review",
		},
	} {
		d := newBenefit()
		c.change(d)
		found := flowtest.Codes(checker.Check(d).Flaws)
		if c.flaw == "" {
			require.Empty(t, found, name)
		} else {
			require.Contains(t, found, c.flaw, name)
		}
	}
}

func TestTheFilerIsRecusedFromUpdatingTheAmount(t *testing.T) {
	t.Parallel()
	d := newBenefit()
	pay := d.Stage("monthly")
	pay.Who = flow.Who{Role: d.Starts[0], At: "communities"}
	isRecused := func() bool {
		p := d.Procedure()
		s, _ := p.Stage("monthly")
		return p.ExcludesApplicant(s, d.Starts[0])
	}
	require.False(t, isRecused())
	pay.Updates = []string{"amount"}
	require.True(t, isRecused())
}

func TestAnUpdatedAgeMayOutgrowItsLimit(t *testing.T) {
	t.Parallel()
	d := newBenefit()
	d.Form = append(d.Form, flow.Field{Name: "born", Title: "出生日期", Type: procedure.FieldDate}, flow.Field{
		Name:     "age",
		Title:    "周岁",
		Type:     procedure.FieldNumber,
		Most:     17,
		Computed: &flow.Computed{Op: flow.OpAge, Of: []string{"born"}},
	})
	d.Stage("monthly").Updates = []string{"age"}
	flowtest.Insert(d, "done", flow.Line{
		Name: "adult",
		When: []flow.Test{flowtest.Reaches("age", 18)},
		End:  &flow.End{State: procedure.Completed, Text: "已成年，停发"},
	})
	require.Empty(t, flowtest.Codes(checker.Check(d).Flaws))

	form := flow.MustMarshal(object{"born": calendar.DateOf(flowtest.Friday).AddMonths(-18 * 12).String()})
	for stage, level := range map[string]any{"": procedure.Block, "monthly": procedure.Warn} {
		r, err := flow.FormIntake{
			Reads:     flowtest.SampleDistrict{},
			Published: &flow.Published{Definition: d},
		}.ReadForm(
			t.Context(),
			form,
			procedure.Filer{Stage: stage},
			flowtest.Friday,
		)
		require.NoError(t, err)
		found := slices.DeleteFunc(r.Findings, func(f procedure.Finding) bool {
			return f.Field != "age" || f.Level == procedure.Fine
		})
		require.Len(t, found, 1, stage)
		require.EqualValues(t, level, found[0].Level, stage)
	}
}

// While such a template waits, nobody has a task at which he could end the case.
func TestEveryTemplateThatWaitsDuringItsExecutionTakesChanges(t *testing.T) {
	t.Parallel()
	var waiting []string
	for _, name := range library.Templates() {
		order := library.Template(name).Order
		phase := slices.IndexFunc(order, func(l flow.Line) bool { return l.Phase != "" })
		waits := func(l *flow.Line) bool { return l.Wait != nil || l.Every != nil }
		hasTask := func(lane flow.Lane) bool { return flow.FindLine(lane.Do, waits) == nil }
		onlyWaits := func(l flow.Line) bool {
			return waits(&l) || (len(l.Side) > 0 && !slices.ContainsFunc(l.Side, hasTask))
		}
		if phase >= 0 && slices.ContainsFunc(order[phase:], onlyWaits) {
			waiting = append(waiting, name)
			require.True(t, slices.ContainsFunc(order, flow.Line.IsAnytime), name)
		}
	}
	require.Subset(t, waiting, []string{"allowance", "subsistence"})
}

func TestOnlyAnAnswerThatGoesAlongUpdatesFields(t *testing.T) {
	t.Parallel()
	d := newBenefit()
	flowtest.ApproveChange(d).Updates = []string{"amount"}
	s, _ := d.Procedure().Stage("confirm")
	require.Equal(t, []bool{true, false}, slicex.Map(s.Options, procedure.Option.TakesForm))
	require.False(t, s.Options[0].NeedsChange, "a consent may leave the amount as it is")

	s, _ = flowtest.TemplateOfFormat10("allowance").Expand().Procedure().Stage("rebank")
	require.True(t, s.Options[0].NeedsChange)
}

// addDeath adds the change «died», which withdraws the application or, during the execution, completes the case.
func addDeath(d *flow.Definition) *flow.Definition {
	died := flowtest.NewWork("died")
	died.Ask.Anytime = true
	died.Ask.Answers = append(
		died.Ask.Answers,
		flow.Answer{Answer: "stop", Label: "停发", Means: flow.MeansDone, Then: "done"},
	)
	d.Format = flow.Format
	d.Order = append(
		d.Order,
		died,
		flow.Line{Name: "lapsed", End: &flow.End{State: procedure.Withdrawn, Text: "申请人已去世"}},
	)
	return d
}

func TestBeforeTheExecutionAChangeCanOnlyWithdraw(t *testing.T) {
	t.Parallel()
	isPossible := func(d *flow.Definition, stage string) bool {
		s, _ := d.Procedure().Stage(stage)
		return s.Amends.IsPossible(procedure.Running, []string{"review"})
	}
	d := addDeath(newBenefit())
	require.Empty(t, flowtest.Codes(checker.Check(d).Flaws))
	require.True(t, isPossible(d, "died"))
	require.False(t, isPossible(d, "changed"))
	died := *d.Line("died")
	require.False(t, d.IsTooEarly(died, died.Ask.Answers[0], nil))
	require.True(t, d.IsTooEarly(died, died.Ask.Answers[1], nil))
	require.False(t, d.IsTooEarly(died, died.Ask.Answers[1], d.ExecutionMark(procedure.Executing)))

	d.Format = flow.MeaningsFormat
	require.False(t, isPossible(d, "died"), "a version that was published earlier keeps its meaning")

	d = addDeath(flowtest.NewApplication())
	require.Contains(
		t,
		flowtest.Codes(checker.Check(d).Flaws),
		"order.unreachable died",
		"it has no execution in which to stop",
	)
	d.Stage("died").Answers = d.Stage("died").Answers[:1]
	require.Empty(t, flowtest.Codes(checker.Check(d).Flaws))
	d.Line("lapsed").End.Text = "{review}"
	require.NotEmpty(t, checker.Check(d).Flaws, "the review may not have been answered")
}

func TestTheHeadOfAHouseholdIsOneOfItsMembers(t *testing.T) {
	t.Parallel()
	card := func(n int) string {
		return identity.NewCard(flow.SampleRegion, calendar.DateOf(flowtest.Friday).AddMonths(-600), n)
	}
	isRefused := func(name string, n int) bool {
		form := fmt.Sprintf(`"applicant":%q,"card":%q,"household":[{"name":"丁二","relation":"本人","card":%q,"income":0}]`,
			name, card(n), card(2))
		return slices.ContainsFunc(
			flowtest.ReadAt(t, "subsistence", "readjust", form).Findings,
			func(f procedure.Finding) bool {
				return f.Code == flow.CodeUnlisted && f.Level == procedure.Block
			},
		)
	}
	require.Equal(t, []bool{true, true, true, false}, []bool{
		isRefused("丁一", 1),
		isRefused("丁二", 1),
		isRefused("丁一", 2),
		isRefused("丁二", 2),
	})

	d := library.Template("subsistence")
	d.Stage("readjust").Updates = []string{"card"}
	require.Contains(t, flowtest.Codes(checker.Check(d).Flaws), "change.updates readjust")
}

func TestAChangeKeepsTheMeaningOfItsFormat(t *testing.T) {
	t.Parallel()
	for format, recounts := range map[int]bool{flow.MeaningsFormat: true, flow.Format7: false} {
		withdrawing, counting := addDeath(newBenefit()), newBenefit()
		count := flow.Field{
			Name:     "earlier",
			Type:     procedure.FieldNumber,
			Computed: &flow.Computed{Op: flow.OpCases, Of: []string{"card"}},
		}
		counting.Form = append(counting.Form, flow.Field{Name: "card", Type: procedure.FieldID}, count)
		counting.Stage("changed").Updates = []string{"card"}
		withdrawing.Format, counting.Format = format, format
		for _, d := range []*flow.Definition{withdrawing, counting} {
			require.Equal(t, recounts, d.StoredFormat() < flow.Format7)
		}
		require.Equal(t, recounts, counting.IsComputedAt(count, "changed"))
	}
}

func TestTheDifferencesNameTheChangesThatFormat7StartsEarly(t *testing.T) {
	t.Parallel()
	for then, want := range map[string]int{"ended": 2, "": 0} {
		inFormat := func(format int) *flow.Definition {
			d := newBenefit()
			d.Order = append(d.Order, flow.Line{Name: "ended", End: &flow.End{State: procedure.Withdrawn, Text: "已终止"}})
			d.Format = format
			d.Stage("changed").Updates = nil
			d.Stage("changed").Answers[0].Then = then
			return d
		}
		found := flow.Differences(inFormat(6), inFormat(7))
		require.Len(t, found, want) // the second one is the description of the line
		if want > 0 {
			require.Regexp(t, "批准前可登记的变更.*「changed」", fmt.Sprint(found[0]))
		}
	}
}

func TestAdoptionsAndUpdatesInALaneAreChecked(t *testing.T) {
	t.Parallel()
	adopt := func(field, reported string) func(*flow.Definition) {
		return func(d *flow.Definition) { d.Stage("rebank").Adopts[field] = reported }
	}
	for name, c := range map[string]struct {
		change func(*flow.Definition)
		flaw   string
	}{
		"it is not updated": {adopt("applicant", "new_bank"), "change.adopts rebank"},
		"a filed field":     {adopt("bank", "bank"), "change.adopts rebank"},
		"another type":      {adopt("account", "new_bank"), "change.adopts rebank"},
		"an open report":    {func(d *flow.Definition) { d.Field("new_bank").Only = nil }, "change.adopts rebank"},
		"the other lane tests the amount": {
			func(d *flow.Definition) { d.Line("monthly_pay").When = d.Line("above_standard").When },
			"change.updates adjust",
		},
		"a returned review keeps its update": {
			func(d *flow.Definition) { d.Stage("adjust").Answer("keep").When = nil },
			"change.refused adjust_check",
		},
		"a returned change keeps its update": {
			func(d *flow.Definition) { d.Stage("readjust").Answer("keep").When = nil },
			"change.refused readjust_check",
		},
		"it may not read the form": {
			func(d *flow.Definition) {
				f := d.Field("hardship")
				f.Only = slices.DeleteFunc(f.Only, func(stage string) bool { return stage == "adjust" })
			},
			"form.private ",
		},
	} {
		d := library.Template("subsistence")
		c.change(d)
		require.Contains(t, strings.Join(flowtest.Codes(checker.Check(d).Flaws), "\n")+" ", c.flaw, name)
	}
}
