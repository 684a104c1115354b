package migration

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
)

// versioned is a definition with the given lines before its end.
func versioned(lines ...flow.Line) *flow.Definition {
	d := flowtest.WithFields(flow.Field{Name: "cost", Type: procedure.FieldMoney})
	d.Order = append(lines, flow.Line{Name: "done", End: &flow.End{State: procedure.Completed, Text: "办结"}})
	return d
}

// changed returns a deep copy of a definition with a change.
func changed(t *testing.T, d *flow.Definition, change func(*flow.Definition)) *flow.Definition {
	var next flow.Definition
	require.NoError(t, json.Unmarshal(flow.MustMarshal(d), &next))
	change(&next)
	return &next
}

// standing returns the position of a case whose lines have had these results, in a definition without inner lists.
func standing(d *flow.Definition, form flow.Values, results ...flow.Result) flow.Position {
	track := &flow.Track{ID: 1}
	for {
		line, r := d.Order[track.Walk.At], flow.Result{}
		carried := form.With(track.Walk.Known...).Hold(line.When)
		track.Reach(line.Name, carried)
		if carried && !isIncidental(line) {
			if len(results) == 0 {
				return flow.Position{
					Now:   flowtest.Friday,
					Filer: d.Starts[0],
					Facts: flow.Facts{Values: form},
					Track: track,
				}
			}
			r, results = results[0], results[1:]
		}
		track.Walk, _ = d.Advance(track.Walk, d.Order, r, form, flow.Change{Form: form})
	}
}

func onlyIf(l flow.Line, tests ...flow.Test) flow.Line {
	l.When = tests
	return l
}

func TestMigrate(t *testing.T) {
	t.Parallel()
	week := func() *flow.Period { return &flow.Period{N: 7, Unit: calendar.Day} }
	shown := flow.Line{Name: "shown", Show: &flow.Notice{Title: "公示", Text: "正文", For: week(), Basis: flowtest.Own}}
	open := flow.Line{
		Name: "shown",
		Show: &flow.Notice{Title: "公示", Text: "正文", For: week(), Basis: flowtest.Own, Objections: "probe"},
	}
	wait := flow.Line{Name: "pause", Wait: &flow.Wait{Title: "等候", For: week(), Basis: flowtest.Own}}
	vote := flow.Line{
		Name: "vote",
		Open: &flow.Open{Kind: flow.VoteKind, Who: &flow.Who{Role: procedure.Hotline, At: "district"}},
	}
	poll := flow.Line{Name: "poll", Open: &flow.Open{Kind: flow.ElectionKind}}
	figures := procedure.VoteResult{All: 100, Cast: 90, Agreed: 60, Seated: 5}
	agreed := flow.Result{Answer: procedure.Agree}
	voted := flow.Result{Answer: "completed", Learnt: vote.Figures(figures, "")}
	elected := flow.Result{Answer: "completed", Learnt: poll.Figures(figures, "")}
	same := func(*flow.Definition) {}
	add := func(before string, l flow.Line) func(*flow.Definition) {
		return func(d *flow.Definition) { flowtest.Insert(d, before, l) }
	}

	drop := func(name string) func(*flow.Definition) {
		return func(d *flow.Definition) {
			d.Order = slices.Delete(d.Order, flow.LineIndex(d.Order, name), flow.LineIndex(d.Order, name)+1)
		}
	}

	winners := func(d *flow.Definition) { d.Line("done").End.Text = "{poll.winners}" }
	twoLines := []flow.Line{flowtest.Ask("a"), flowtest.Ask("b")}
	for name, test := range map[string]struct {
		lines         []flow.Line
		passed        []flow.Result
		change        func(*flow.Definition)
		refusal, note string
		at            string
		again         bool
	}{
		"the same version": {lines: twoLines, passed: []flow.Result{agreed}, change: same, at: "b"},
		"an approval ahead": {
			lines:  twoLines,
			passed: []flow.Result{agreed},
			change: add("done", flowtest.Ask("x")),
			at:     "b",
		},
		"an approval behind": {
			lines:   twoLines,
			passed:  []flow.Result{agreed},
			change:  add("b", flowtest.Ask("x")),
			refusal: "须先经过「x」",
		},
		"one behind for this sum": {
			lines:   twoLines,
			passed:  []flow.Result{agreed},
			change:  add("b", onlyIf(flowtest.Ask("x"), flowtest.Reaches("cost", 500))),
			refusal: "须先经过「x」",
		},
		"one behind for larger sums": {
			lines:  twoLines,
			passed: []flow.Result{agreed},
			change: add("b", onlyIf(flowtest.Ask("x"), flowtest.Reaches("cost", 501))),
			at:     "b",
		},
		"a passed stage is removed":  {lines: twoLines, passed: []flow.Result{agreed}, change: drop("a"), at: "b"},
		"the first stage is removed": {lines: twoLines, change: drop("a"), at: "b", again: true, note: "改从「b」继续办理"},
		"the open stage is removed": {
			lines:   twoLines,
			passed:  []flow.Result{agreed},
			change:  drop("b"),
			refusal: "新版已删除该步骤",
		},
		"a passed stage comes later": {
			lines:   twoLines,
			passed:  []flow.Result{agreed},
			refusal: "须再次办理",
			change:  func(d *flow.Definition) { d.Order[0], d.Order[1] = d.Order[1], d.Order[0] },
		},
		"the open stage is needless": {
			lines:   twoLines,
			passed:  []flow.Result{agreed},
			refusal: "不经过当前的",
			change:  func(d *flow.Definition) { d.Line("b").When = []flow.Test{flowtest.Reaches("cost", 501)} },
		},
		"the given answer is gone": {
			lines:   twoLines,
			passed:  []flow.Result{agreed},
			refusal: "不可用",
			change:  func(d *flow.Definition) { d.Stage("a").Answers[0].Answer = procedure.Known },
		},
		"another approver behind": {
			lines:  twoLines,
			passed: []flow.Result{agreed},
			at:     "b",
			note:   "已有答复仍然有效",
			change: func(d *flow.Definition) { d.Stage("a").Who.Role = procedure.Supervision },
		},
		"another approver now": {
			lines:  twoLines,
			passed: []flow.Result{agreed},
			at:     "b",
			again:  true,
			note:   "重新交给",
			change: func(d *flow.Definition) { d.Stage("b").Who.Role = procedure.Supervision },
		},
		"a copy behind": {
			lines:  twoLines,
			passed: []flow.Result{agreed},
			at:     "b",
			note:   "不再补办",
			change: add("b", flow.Line{
				Name: "x",
				Copy: &flow.Copy{Who: flow.Who{Role: procedure.Hotline, At: "district"}, Why: "知悉"},
			}),
		},

		"a display behind is new": {
			lines:   twoLines,
			passed:  []flow.Result{agreed},
			change:  add("b", shown),
			refusal: "须先经过",
		},
		"a running display is longer": {
			lines:  []flow.Line{shown, flowtest.Ask("b")},
			at:     "shown",
			note:   "起止日期不变",
			change: func(d *flow.Definition) { d.Line("shown").Show.For.N = 10 },
		},
		"a running display takes objections": {
			lines:   []flow.Line{shown, flowtest.Ask("probe")},
			refusal: "新版修改了该步骤",
			change:  func(d *flow.Definition) { d.Line("shown").Show.Objections = "probe" },
		},
		"a display without objections": {
			lines:  []flow.Line{open, flowtest.Ask("probe"), flowtest.Ask("b")},
			passed: []flow.Result{{Answer: flow.Unopposed}},
			change: same,
			at:     "b",
		},
		"objections are investigated": {
			lines:  []flow.Line{open, flowtest.Ask("probe"), flowtest.Ask("b")},
			passed: []flow.Result{{Answer: flow.Opposed}},
			change: same,
			at:     "probe",
		},
		"objections were investigated": {
			lines:  []flow.Line{open, flowtest.Ask("probe"), flowtest.Ask("b")},
			passed: []flow.Result{{Answer: flow.Opposed}, agreed},
			change: same,
			at:     "b",
		},
		"a wait has another number": {
			lines:  []flow.Line{wait, flowtest.Ask("b")},
			change: func(d *flow.Definition) { d.Order[0].Name = "line2" },
			at:     "line2",
		},
		"a running wait is removed": {
			lines:   []flow.Line{wait, flowtest.Ask("b")},
			change:  drop("pause"),
			refusal: "新版已删除该步骤",
		},

		"a running vote": {
			lines:  []flow.Line{vote, flowtest.Ask("b")},
			change: add("b", flowtest.Ask("x")),
			at:     "vote",
		},
		"a running vote has another rule": {
			lines:   []flow.Line{vote, flowtest.Ask("b")},
			refusal: "新版修改了该步骤",
			change:  func(d *flow.Definition) { d.Line("vote").Open.Set = map[string]any{"rule": "other"} },
		},
		"the figures need an approval": {
			lines:   []flow.Line{vote, flowtest.Ask("b")},
			passed:  []flow.Result{voted},
			refusal: "须先经过「x」",
			change:  add("b", onlyIf(flowtest.Ask("x"), flowtest.Reaches("vote.agreed", 60))),
		},
		"the figures need none": {
			lines:  []flow.Line{vote, flowtest.Ask("b")},
			passed: []flow.Result{voted},
			at:     "b",
			change: add("b", onlyIf(flowtest.Ask("x"), flowtest.Not(flowtest.Reaches("vote.agreed", 60)))),
		},
		"winners that were not read": {
			lines:   []flow.Line{poll, flowtest.Ask("b")},
			passed:  []flow.Result{elected},
			change:  winners,
			refusal: "当时未记录",
		},
		"winners to come": {lines: []flow.Line{poll, flowtest.Ask("b")}, change: winners, at: "poll"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			old := versioned(slices.Clone(test.lines)...)
			next, at := changed(
				t,
				old,
				test.change,
			), standing(
				old,
				flow.Values{{Name: "cost", Is: "500"}},
				test.passed...)
			m := Migrate(old, next, at, flow.Refit{Facts: at.Facts})
			require.Contains(t, m.Refusal, test.refusal)
			if test.refusal != "" {
				require.Nil(t, m.Track)
				return
			}
			require.Empty(t, m.Refusal)
			require.Equal(t, test.at, next.Order[m.Track.Walk.At].Name)
			require.Equal(t, test.again, m.Track.Again)
			require.Equal(t, test.note == "", len(m.Notes) == 0, m.Notes)
			require.Contains(t, string(flow.MustMarshal(m.Notes)), test.note)
		})
	}
}

func TestAMigrationOnlyExtendsADeadline(t *testing.T) {
	t.Parallel()
	cal, old := calendar.Official(), versioned(flowtest.Ask("a"))
	old.Stage("a").Within, old.Stage("a").Undated = []flow.Period{{N: 5, Unit: calendar.Workday}}, ""

	for _, c := range []struct {
		next    flow.Period
		daysAgo int
		want    string
	}{
		{next: flow.Period{N: 7, Unit: calendar.Workday}, daysAgo: 0, want: "2026-12-01"},
		{next: flow.Period{N: 2, Unit: calendar.Workday}, daysAgo: 0, want: "2026-11-27"},
		{next: flow.Period{N: 30, Unit: calendar.Day}, daysAgo: 0, want: "2026-11-27"},
		{next: flow.Period{N: 20, Unit: calendar.Workday}, daysAgo: 14, want: "2026-11-13"},
	} {
		at := standing(old, nil)
		deadline, err := cal.Deadline(flowtest.Friday.AddDate(0, 0, -c.daysAgo),
			calendar.Within(old.Stage("a").Within[0].Length()), nil)
		require.NoError(t, err)
		at.Track.Asking, at.Clocks = &flow.Asking{Clock: "a#1"}, []flow.RunningClock{{Name: "a#1", Deadline: deadline}}
		m := Migrate(
			old,
			changed(t, old, func(d *flow.Definition) { d.Stage("a").Within[0] = c.next }),
			at,
			flow.Refit{},
		)
		day, err := m.Deadline(m.Stands[0], at, cal)
		require.NoError(t, err)
		require.Equal(t, c.want, day.String(), c.next)
	}
}

func TestMigrateChecksTheForm(t *testing.T) {
	t.Parallel()
	const money = procedure.FieldMoney
	old := versioned(flowtest.Ask("a"), flowtest.Ask("b"))
	old.Form = append(
		old.Form,
		flow.Field{Name: "phone", Title: "电话", Type: procedure.FieldPhone, Only: []string{"a"}},
		flow.Field{
			Name:    "sort",
			Title:   "类别",
			Type:    procedure.FieldChoice,
			Choices: []flow.Choice{{Title: "甲"}, {Title: "乙"}},
		},
		flow.Field{
			Name:     "total",
			Title:    "合计",
			Type:     money,
			Computed: &flow.Computed{Op: flow.OpSum, Of: []string{"cost"}},
		},
		flow.Field{Name: "paper", Title: "材料", Type: procedure.FieldFile, Optional: true},
	)
	const form = `{"matter":"事","cost":500,"phone":"13900000731","sort":"甲","total":500}`
	unread := func(f flow.Field) func(*flow.Definition) {
		f.Name, f.Title = "extra", "新栏目"
		return func(d *flow.Definition) { d.Form = append(d.Form, f) }
	}

	read := func(f flow.Field) func(*flow.Definition) {
		return func(d *flow.Definition) {
			unread(f)(d)
			flowtest.Insert(d, "done", onlyIf(flowtest.Ask("x"), flowtest.Reaches("extra", 100)))
		}
	}

	sum := &flow.Computed{Op: flow.OpSum, Of: []string{"cost"}}
	for name, test := range map[string]struct {
		change        func(*flow.Definition)
		refusal, note string
	}{
		"nothing":                             {change: func(*flow.Definition) {}},
		"a required field that nothing reads": {change: unread(flow.Field{Type: money})},
		"a required file":                     {change: unread(flow.Field{Type: procedure.FieldFile})},
		"a new private field": {
			change: unread(flow.Field{Type: procedure.FieldID, At: "b", Only: []string{"b"}}),
		},
		"a required field that is read": {change: read(flow.Field{Type: money}), refusal: "必填的「新栏目」"},
		"one of a passed stage":         {change: read(flow.Field{Type: money, At: "a"}), refusal: "必填的「新栏目」"},
		"one of the open stage":         {change: read(flow.Field{Type: money, At: "b"})},
		"an optional one":               {change: read(flow.Field{Type: money, Optional: true}), note: "按空值办理"},
		"a computed one":                {change: read(flow.Field{Type: money, Computed: sum}), refusal: "自动计算的「新栏目」"},
		"an optional computed one": {
			change:  read(flow.Field{Type: money, Optional: true, Computed: sum}),
			refusal: "自动计算的「新栏目」",
		},
		"one computed at the open stage": {change: read(flow.Field{Type: money, At: "b", Computed: sum})},
		"a computed one and a last line that corrects": {
			refusal: "自动计算的「新栏目」",
			change: func(d *flow.Definition) {
				read(flow.Field{Type: money, Computed: sum})(d)
				d.Order = append(d.Order, flowtest.Ask("fix"))
				d.Stage("fix").Corrects = true
			},
		},
		"another formula": {
			change:  func(d *flow.Definition) { d.Field("total").Computed.Of = []string{"cost", "cost"} },
			refusal: "「合计」",
		},
		"a filled field is gone": {
			change:  func(d *flow.Definition) { d.Field("sort").Name = "other" },
			refusal: "删除了字段「类别」",
		},
		"an empty field is gone": {change: func(d *flow.Definition) { d.Field("paper").Name = "other" }},
		"the choice is gone": {
			change:  func(d *flow.Definition) { d.Field("sort").Choices[0].Title = "丙" },
			refusal: "「类别」",
		},
		"another choice is gone":  {change: func(d *flow.Definition) { d.Field("sort").Choices[1].Title = "丙" }},
		"a limit below the value": {change: func(d *flow.Definition) { d.Field("cost").Most = 499 }, refusal: "「cost」"},
		"a limit at the value":    {change: func(d *flow.Definition) { d.Field("cost").Most = 500 }},
		"another type": {
			change:  func(d *flow.Definition) { d.Field("cost").Type = procedure.FieldNumber },
			refusal: "「cost」",
		},
		"a field becomes private": {
			change:  func(d *flow.Definition) { d.Field("sort").Only = []string{"a"} },
			refusal: "改为保密字段",
		},
		"a field becomes public": {
			change:  func(d *flow.Definition) { d.Field("phone").Only = nil },
			refusal: "查看范围将扩大",
		},
		"another stage reads it": {
			change: func(d *flow.Definition) { d.Field("phone").Only = []string{"a", "b"} },
			note:   "在「b」可查看保密的「电话」",
		},
		"another post at its stage": {
			change: func(d *flow.Definition) { d.Stage("a").Who.Role = procedure.Supervision },
			note:   "在「a」可查看保密的「电话」",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			next := changed(t, old, test.change)
			from, to := &flow.Published{Definition: old}, &flow.Published{Definition: next}
			was, err := from.Refit(
				t.Context(),
				flowtest.SampleDistrict{},
				from,
				[]byte(form),
				procedure.Filer{},
				flowtest.Friday,
			)
			require.NoError(t, err)
			fit, err := to.Refit(
				t.Context(),
				flowtest.SampleDistrict{},
				from,
				[]byte(form),
				procedure.Filer{},
				flowtest.Friday,
			)
			require.NoError(t, err)
			require.NotContains(t, string(flow.MustMarshal(fit)), "13900000731")
			at := standing(old, was.Facts.Values, flow.Result{Answer: procedure.Agree})
			at.Facts = was.Facts
			m := Migrate(old, next, at, fit)
			require.Equal(t, test.refusal == "", m.Refusal == "", m.Refusal)
			require.Contains(t, m.Refusal, test.refusal)
			require.Contains(t, string(flow.MustMarshal(m.Notes)), test.note)
		})
	}
}
