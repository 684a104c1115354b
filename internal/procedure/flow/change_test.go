package flow

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// newBenefit returns an application that is paid after a month. Meanwhile the change «changed» can update its amount.
func newBenefit() *Definition { return AddChange(NewApplication()) }

// withoutChanges returns d without the lines of its changes, and without updates.
func withoutChanges(d *Definition) *Definition {
	d.Order = d.Order[:slices.IndexFunc(d.Order, Line.IsAnytime)]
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
		change func(d *Definition)
		flaw   string
	}{
		"it goes back":       {func(*Definition) {}, ""},
		"it ends the case":   {func(d *Definition) { d.Line("resumed").Go = "done" }, ""},
		"it does neither":    {func(d *Definition) { d.Order = d.Order[:len(d.Order)-1] }, "order.open_end changed"},
		"it joins the order": {func(d *Definition) { d.Line("resumed").Go = "month" }, "change month"},
		"the order leads to it": {
			func(d *Definition) { d.Stage("review").Answers[1].Then = "changed" },
			"change changed",
		},
		"there is no execution": {func(d *Definition) { Remove(d, "running") }, "order.unreachable changed"},
		"it moves the case": {
			func(d *Definition) { d.Stage("changed").Updates = []string{"community"} },
			"change.updates changed",
		},
		"the filer raises it": {
			func(d *Definition) { d.Stage("changed").Who = Who{At: CaseFiler} },
			"change.amount changed",
		},
		"the filer's post does": {
			func(d *Definition) {
				d.Stage("changed").Also = []Who{{Role: d.Starts[0], At: "communities"}}
			},
			"change.amount changed",
		},
		"it is refused after its update": {func(d *Definition) { ApproveChange(d) }, "change.refused confirm"},
		"it is returned, and goes on": {
			func(d *Definition) { ApproveChange(d).Answers[1].Means = MeansReturn },
			"change.refused confirm",
		},
		"its approval updates": {
			func(d *Definition) { ApproveChange(d).Updates, d.Stage("changed").Updates = []string{"amount"}, nil },
			"",
		},
		"an update before consent": {
			func(d *Definition) { d.Stage("review").Updates = []string{"amount"} },
			"change.updates review",
		},
	} {
		d := newBenefit()
		c.change(d)
		found := Codes(Check(d).Flaws)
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
	pay.Who = Who{Role: d.Starts[0], At: "communities"}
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
	d.Form = append(d.Form, Field{Name: "born", Title: "出生日期", Type: procedure.FieldDate}, Field{
		Name:     "age",
		Title:    "周岁",
		Type:     procedure.FieldNumber,
		Most:     17,
		Computed: &Computed{Op: OpAge, Of: []string{"born"}},
	})
	d.Stage("monthly").Updates = []string{"age"}
	Insert(d, "done", Line{
		Name: "adult",
		When: []Test{Reaches("age", 18)},
		End:  &End{State: procedure.Completed, Text: "已成年，停发"},
	})
	require.Empty(t, Codes(Check(d).Flaws))

	form := MustMarshal(object{"born": calendar.DateOf(Friday).AddMonths(-18 * 12).String()})
	for stage, level := range map[string]any{"": procedure.Block, "monthly": procedure.Warn} {
		r, err := FormIntake{Reads: SampleDistrict{}, Published: &Published{Definition: d}}.ReadForm(t.Context(), form,
			procedure.Filer{Stage: stage}, Friday)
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
	for _, name := range Templates() {
		order := Template(name).Order
		phase := slices.IndexFunc(order, func(l Line) bool { return l.Phase != "" })
		waits := func(l *Line) bool { return l.Wait != nil || l.Every != nil }
		hasTask := func(lane Lane) bool { return FindLine(lane.Do, waits) == nil }
		onlyWaits := func(l Line) bool {
			return waits(&l) || (len(l.Side) > 0 && !slices.ContainsFunc(l.Side, hasTask))
		}
		if phase >= 0 && slices.ContainsFunc(order[phase:], onlyWaits) {
			waiting = append(waiting, name)
			require.True(t, slices.ContainsFunc(order, Line.IsAnytime), name)
		}
	}
	require.Subset(t, waiting, []string{"allowance", "subsistence"})
}

func TestOnlyAnAnswerThatGoesAlongUpdatesFields(t *testing.T) {
	t.Parallel()
	d := newBenefit()
	ApproveChange(d).Updates = []string{"amount"}
	s, _ := d.Procedure().Stage("confirm")
	require.Equal(t, []bool{true, false}, slicex.Map(s.Options, procedure.Option.TakesForm))
	require.False(t, s.Options[0].NeedsChange, "a consent may leave the amount as it is")

	s, _ = TemplateOfFormat10("allowance").Expand().Procedure().Stage("rebank")
	require.True(t, s.Options[0].NeedsChange)
}

// addDeath adds the change «died», which withdraws the application or, during the execution, completes the case.
func addDeath(d *Definition) *Definition {
	died := NewWork("died")
	died.Ask.Anytime = true
	died.Ask.Answers = append(died.Ask.Answers, Answer{Answer: "stop", Label: "停发", Means: MeansDone, Then: "done"})
	d.Format = Format
	d.Order = append(d.Order, died, Line{Name: "lapsed", End: &End{State: procedure.Withdrawn, Text: "申请人已去世"}})
	return d
}

func TestBeforeTheExecutionAChangeCanOnlyWithdraw(t *testing.T) {
	t.Parallel()
	isPossible := func(d *Definition, stage string) bool {
		s, _ := d.Procedure().Stage(stage)
		return s.Amends.IsPossible(procedure.Running, []string{"review"})
	}
	d := addDeath(newBenefit())
	require.Empty(t, Codes(Check(d).Flaws))
	require.True(t, isPossible(d, "died"))
	require.False(t, isPossible(d, "changed"))
	died := *d.Line("died")
	require.False(t, d.IsTooEarly(died, died.Ask.Answers[0], nil))
	require.True(t, d.IsTooEarly(died, died.Ask.Answers[1], nil))
	require.False(t, d.IsTooEarly(died, died.Ask.Answers[1], d.ExecutionMark(procedure.Executing)))

	d.Format = MeaningsFormat
	require.False(t, isPossible(d, "died"), "a version that was published earlier keeps its meaning")

	d = addDeath(NewApplication())
	require.Contains(t, Codes(Check(d).Flaws), "order.unreachable died", "it has no execution in which to stop")
	d.Stage("died").Answers = d.Stage("died").Answers[:1]
	require.Empty(t, Codes(Check(d).Flaws))
	d.Line("lapsed").End.Text = "{review}"
	require.NotEmpty(t, Check(d).Flaws, "the review may not have been answered")
}

func TestTheHeadOfAHouseholdIsOneOfItsMembers(t *testing.T) {
	t.Parallel()
	card := func(n int) string { return identity.NewCard(sampleRegion, calendar.DateOf(Friday).AddMonths(-600), n) }
	isRefused := func(name string, n int) bool {
		form := fmt.Sprintf(`"applicant":%q,"card":%q,"household":[{"name":"丁二","relation":"本人","card":%q,"income":0}]`,
			name, card(n), card(2))
		return slices.ContainsFunc(ReadAt(t, "subsistence", "readjust", form).Findings, func(f procedure.Finding) bool {
			return f.Code == CodeUnlisted && f.Level == procedure.Block
		})
	}
	require.Equal(t, []bool{true, true, true, false}, []bool{
		isRefused("丁一", 1),
		isRefused("丁二", 1),
		isRefused("丁一", 2),
		isRefused("丁二", 2),
	})

	d := Template("subsistence")
	d.Stage("readjust").Updates = []string{"card"}
	require.Contains(t, Codes(Check(d).Flaws), "change.updates readjust")
}

func TestAChangeKeepsTheMeaningOfItsFormat(t *testing.T) {
	t.Parallel()
	for format, recounts := range map[int]bool{MeaningsFormat: true, format7: false} {
		withdrawing, counting := addDeath(newBenefit()), newBenefit()
		count := Field{
			Name:     "earlier",
			Type:     procedure.FieldNumber,
			Computed: &Computed{Op: OpCases, Of: []string{"card"}},
		}
		counting.Form = append(counting.Form, Field{Name: "card", Type: procedure.FieldID}, count)
		counting.Stage("changed").Updates = []string{"card"}
		withdrawing.Format, counting.Format = format, format
		for _, d := range []*Definition{withdrawing, counting} {
			require.Equal(t, recounts, decodeTemplate(d.Text()).Format < format7)
		}
		require.Equal(t, recounts, counting.IsComputedAt(count, "changed"))
	}
}

func TestTheDifferencesNameTheChangesThatFormat7StartsEarly(t *testing.T) {
	t.Parallel()
	for then, want := range map[string]int{"ended": 2, "": 0} {
		inFormat := func(format int) *Definition {
			d := newBenefit()
			d.Order = append(d.Order, Line{Name: "ended", End: &End{State: procedure.Withdrawn, Text: "已终止"}})
			d.Format = format
			d.Stage("changed").Updates = nil
			d.Stage("changed").Answers[0].Then = then
			return d
		}
		found := Differences(inFormat(6), inFormat(7))
		require.Len(t, found, want) // the second one is the description of the line
		if want > 0 {
			require.Regexp(t, "批准前可登记的变更.*「changed」", fmt.Sprint(found[0]))
		}
	}
}

func TestAdoptionsAndUpdatesInALaneAreChecked(t *testing.T) {
	t.Parallel()
	adopt := func(field, reported string) func(*Definition) {
		return func(d *Definition) { d.Stage("rebank").Adopts[field] = reported }
	}
	for name, c := range map[string]struct {
		change func(*Definition)
		flaw   string
	}{
		"it is not updated": {adopt("applicant", "new_bank"), "change.adopts rebank"},
		"a filed field":     {adopt("bank", "bank"), "change.adopts rebank"},
		"another type":      {adopt("account", "new_bank"), "change.adopts rebank"},
		"an open report":    {func(d *Definition) { d.Field("new_bank").Only = nil }, "change.adopts rebank"},
		"the other lane tests the amount": {
			func(d *Definition) { d.Line("monthly_pay").When = d.Line("above_standard").When },
			"change.updates adjust",
		},
		"a returned review keeps its update": {
			func(d *Definition) { d.Stage("adjust").Answer("keep").When = nil },
			"change.refused adjust_check",
		},
		"a returned change keeps its update": {
			func(d *Definition) { d.Stage("readjust").Answer("keep").When = nil },
			"change.refused readjust_check",
		},
		"it may not read the form": {
			func(d *Definition) {
				f := d.Field("hardship")
				f.Only = slices.DeleteFunc(f.Only, func(stage string) bool { return stage == "adjust" })
			},
			"form.private ",
		},
	} {
		d := Template("subsistence")
		c.change(d)
		require.Contains(t, strings.Join(Codes(Check(d).Flaws), "\n")+" ", c.flaw, name)
	}
}
