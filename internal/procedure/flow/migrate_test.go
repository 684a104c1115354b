package flow

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// versioned is a definition with the given lines before its end.
func versioned(lines ...Line) *Definition {
	d := WithFields(Field{Name: "cost", Type: procedure.FieldMoney})
	d.Order = append(lines, Line{Name: "done", End: &End{State: procedure.Completed, Text: "办结"}})
	return d
}

// changed returns a deep copy of a definition with a change.
func changed(t *testing.T, d *Definition, change func(*Definition)) *Definition {
	var next Definition
	require.NoError(t, json.Unmarshal(MustMarshal(d), &next))
	change(&next)
	return &next
}

// standing returns the position of a case whose lines have had these results, in a definition without inner lists.
func standing(d *Definition, form Values, results ...Result) Position {
	track := &Track{ID: 1}
	for {
		line, r := d.Order[track.Walk.At], Result{}
		carried := form.With(track.Walk.Known...).Hold(line.When)
		track.Reach(line.Name, carried)
		if carried && !isIncidental(line) {
			if len(results) == 0 {
				return Position{Now: Friday, Filer: d.Starts[0], Facts: Facts{Values: form}, Track: track}
			}
			r, results = results[0], results[1:]
		}
		track.Walk, _ = d.Advance(track.Walk, d.Order, r, form, Change{Form: form})
	}
}

func onlyIf(l Line, tests ...Test) Line {
	l.When = tests
	return l
}

func TestMigrate(t *testing.T) {
	t.Parallel()
	week := func() *Period { return &Period{N: 7, Unit: calendar.Day} }
	shown := Line{Name: "shown", Show: &Notice{Title: "公示", Text: "正文", For: week(), Basis: Own}}
	open := Line{Name: "shown", Show: &Notice{Title: "公示", Text: "正文", For: week(), Basis: Own, Objections: "probe"}}
	wait := Line{Name: "pause", Wait: &Wait{Title: "等候", For: week(), Basis: Own}}
	vote := Line{Name: "vote", Open: &Open{Kind: VoteKind, Who: &Who{Role: procedure.Hotline, At: "district"}}}
	poll := Line{Name: "poll", Open: &Open{Kind: electionKind}}
	figures := procedure.VoteResult{All: 100, Cast: 90, Agreed: 60, Seated: 5}
	agreed := Result{Answer: procedure.Agree}
	voted := Result{Answer: "completed", Learnt: vote.Figures(figures, "")}
	elected := Result{Answer: "completed", Learnt: poll.Figures(figures, "")}
	same := func(*Definition) {}
	add := func(before string, l Line) func(*Definition) { return func(d *Definition) { Insert(d, before, l) } }

	drop := func(name string) func(*Definition) {
		return func(d *Definition) {
			d.Order = slices.Delete(d.Order, LineIndex(d.Order, name), LineIndex(d.Order, name)+1)
		}
	}

	winners := func(d *Definition) { d.Line("done").End.Text = "{poll.winners}" }
	twoLines := []Line{Ask("a"), Ask("b")}
	for name, test := range map[string]struct {
		lines         []Line
		passed        []Result
		change        func(*Definition)
		refusal, note string
		at            string
		again         bool
	}{
		"the same version":  {lines: twoLines, passed: []Result{agreed}, change: same, at: "b"},
		"an approval ahead": {lines: twoLines, passed: []Result{agreed}, change: add("done", Ask("x")), at: "b"},
		"an approval behind": {
			lines:   twoLines,
			passed:  []Result{agreed},
			change:  add("b", Ask("x")),
			refusal: "须先经过「x」",
		},
		"one behind for this sum": {
			lines:   twoLines,
			passed:  []Result{agreed},
			change:  add("b", onlyIf(Ask("x"), Reaches("cost", 500))),
			refusal: "须先经过「x」",
		},
		"one behind for larger sums": {
			lines:  twoLines,
			passed: []Result{agreed},
			change: add("b", onlyIf(Ask("x"), Reaches("cost", 501))),
			at:     "b",
		},
		"a passed stage is removed":  {lines: twoLines, passed: []Result{agreed}, change: drop("a"), at: "b"},
		"the first stage is removed": {lines: twoLines, change: drop("a"), at: "b", again: true, note: "改从「b」继续办理"},
		"the open stage is removed": {
			lines:   twoLines,
			passed:  []Result{agreed},
			change:  drop("b"),
			refusal: "新版已删除该步骤",
		},
		"a passed stage comes later": {
			lines:   twoLines,
			passed:  []Result{agreed},
			refusal: "须再次办理",
			change:  func(d *Definition) { d.Order[0], d.Order[1] = d.Order[1], d.Order[0] },
		},
		"the open stage is needless": {
			lines:   twoLines,
			passed:  []Result{agreed},
			refusal: "不经过当前的",
			change:  func(d *Definition) { d.Line("b").When = []Test{Reaches("cost", 501)} },
		},
		"the given answer is gone": {
			lines:   twoLines,
			passed:  []Result{agreed},
			refusal: "不可用",
			change:  func(d *Definition) { d.Stage("a").Answers[0].Answer = procedure.Known },
		},
		"another approver behind": {
			lines:  twoLines,
			passed: []Result{agreed},
			at:     "b",
			note:   "已有答复仍然有效",
			change: func(d *Definition) { d.Stage("a").Who.Role = procedure.Supervision },
		},
		"another approver now": {
			lines:  twoLines,
			passed: []Result{agreed},
			at:     "b",
			again:  true,
			note:   "重新交给",
			change: func(d *Definition) { d.Stage("b").Who.Role = procedure.Supervision },
		},
		"a copy behind": {
			lines:  twoLines,
			passed: []Result{agreed},
			at:     "b",
			note:   "不再补办",
			change: add("b", Line{
				Name: "x",
				Copy: &Copy{Who: Who{Role: procedure.Hotline, At: "district"}, Why: "知悉"},
			}),
		},

		"a display behind is new": {
			lines:   twoLines,
			passed:  []Result{agreed},
			change:  add("b", shown),
			refusal: "须先经过",
		},
		"a running display is longer": {
			lines:  []Line{shown, Ask("b")},
			at:     "shown",
			note:   "起止日期不变",
			change: func(d *Definition) { d.Line("shown").Show.For.N = 10 },
		},
		"a running display takes objections": {
			lines:   []Line{shown, Ask("probe")},
			refusal: "新版修改了该步骤",
			change:  func(d *Definition) { d.Line("shown").Show.Objections = "probe" },
		},
		"a display without objections": {
			lines:  []Line{open, Ask("probe"), Ask("b")},
			passed: []Result{{Answer: Unopposed}},
			change: same,
			at:     "b",
		},
		"objections are investigated": {
			lines:  []Line{open, Ask("probe"), Ask("b")},
			passed: []Result{{Answer: Opposed}},
			change: same,
			at:     "probe",
		},
		"objections were investigated": {
			lines:  []Line{open, Ask("probe"), Ask("b")},
			passed: []Result{{Answer: Opposed}, agreed},
			change: same,
			at:     "b",
		},
		"a wait has another number": {
			lines:  []Line{wait, Ask("b")},
			change: func(d *Definition) { d.Order[0].Name = "line2" },
			at:     "line2",
		},
		"a running wait is removed": {lines: []Line{wait, Ask("b")}, change: drop("pause"), refusal: "新版已删除该步骤"},

		"a running vote": {lines: []Line{vote, Ask("b")}, change: add("b", Ask("x")), at: "vote"},
		"a running vote has another rule": {
			lines:   []Line{vote, Ask("b")},
			refusal: "新版修改了该步骤",
			change:  func(d *Definition) { d.Line("vote").Open.Set = map[string]any{"rule": "other"} },
		},
		"the figures need an approval": {
			lines:   []Line{vote, Ask("b")},
			passed:  []Result{voted},
			refusal: "须先经过「x」",
			change:  add("b", onlyIf(Ask("x"), Reaches("vote.agreed", 60))),
		},
		"the figures need none": {
			lines:  []Line{vote, Ask("b")},
			passed: []Result{voted},
			at:     "b",
			change: add("b", onlyIf(Ask("x"), Not(Reaches("vote.agreed", 60)))),
		},
		"winners that were not read": {
			lines:   []Line{poll, Ask("b")},
			passed:  []Result{elected},
			change:  winners,
			refusal: "当时未记录",
		},
		"winners to come": {lines: []Line{poll, Ask("b")}, change: winners, at: "poll"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			old := versioned(slices.Clone(test.lines)...)
			next, at := changed(t, old, test.change), standing(old, Values{{Name: "cost", Is: "500"}}, test.passed...)
			m := Migrate(old, next, at, Refit{Facts: at.Facts})
			require.Contains(t, m.Refusal, test.refusal)
			if test.refusal != "" {
				require.Nil(t, m.Track)
				return
			}
			require.Empty(t, m.Refusal)
			require.Equal(t, test.at, next.Order[m.Track.Walk.At].Name)
			require.Equal(t, test.again, m.Track.Again)
			require.Equal(t, test.note == "", len(m.Notes) == 0, m.Notes)
			require.Contains(t, string(MustMarshal(m.Notes)), test.note)
		})
	}
}

func TestAMigrationOnlyExtendsADeadline(t *testing.T) {
	t.Parallel()
	cal, old := calendar.Official(), versioned(Ask("a"))
	old.Stage("a").Within, old.Stage("a").Undated = []Period{{N: 5, Unit: calendar.Workday}}, ""

	for _, c := range []struct {
		next    Period
		daysAgo int
		want    string
	}{
		{next: Period{N: 7, Unit: calendar.Workday}, daysAgo: 0, want: "2026-12-01"},
		{next: Period{N: 2, Unit: calendar.Workday}, daysAgo: 0, want: "2026-11-27"},
		{next: Period{N: 30, Unit: calendar.Day}, daysAgo: 0, want: "2026-11-27"},
		{next: Period{N: 20, Unit: calendar.Workday}, daysAgo: 14, want: "2026-11-13"},
	} {
		at := standing(old, nil)
		deadline, err := cal.Deadline(Friday.AddDate(0, 0, -c.daysAgo),
			calendar.Within(old.Stage("a").Within[0].Length()), nil)
		require.NoError(t, err)
		at.Track.Asking, at.Clocks = &Asking{Clock: "a#1"}, []RunningClock{{Name: "a#1", Deadline: deadline}}
		m := Migrate(old, changed(t, old, func(d *Definition) { d.Stage("a").Within[0] = c.next }), at, Refit{})
		day, err := m.Deadline(m.Stands[0], at, cal)
		require.NoError(t, err)
		require.Equal(t, c.want, day.String(), c.next)
	}
}

func TestMigrateChecksTheForm(t *testing.T) {
	t.Parallel()
	const money = procedure.FieldMoney
	old := versioned(Ask("a"), Ask("b"))
	old.Form = append(old.Form, Field{Name: "phone", Title: "电话", Type: procedure.FieldPhone, Only: []string{"a"}},
		Field{Name: "sort", Title: "类别", Type: procedure.FieldChoice, Choices: []Choice{{Title: "甲"}, {Title: "乙"}}},
		Field{Name: "total", Title: "合计", Type: money, Computed: &Computed{Op: OpSum, Of: []string{"cost"}}},
		Field{Name: "paper", Title: "材料", Type: procedure.FieldFile, Optional: true})
	const form = `{"matter":"事","cost":500,"phone":"13900000731","sort":"甲","total":500}`
	unread := func(f Field) func(*Definition) {
		f.Name, f.Title = "extra", "新栏目"
		return func(d *Definition) { d.Form = append(d.Form, f) }
	}

	read := func(f Field) func(*Definition) {
		return func(d *Definition) {
			unread(f)(d)
			Insert(d, "done", onlyIf(Ask("x"), Reaches("extra", 100)))
		}
	}

	sum := &Computed{Op: OpSum, Of: []string{"cost"}}
	for name, test := range map[string]struct {
		change        func(*Definition)
		refusal, note string
	}{
		"nothing":                             {change: func(*Definition) {}},
		"a required field that nothing reads": {change: unread(Field{Type: money})},
		"a required file":                     {change: unread(Field{Type: procedure.FieldFile})},
		"a new private field": {
			change: unread(Field{Type: procedure.FieldID, At: "b", Only: []string{"b"}}),
		},
		"a required field that is read": {change: read(Field{Type: money}), refusal: "必填的「新栏目」"},
		"one of a passed stage":         {change: read(Field{Type: money, At: "a"}), refusal: "必填的「新栏目」"},
		"one of the open stage":         {change: read(Field{Type: money, At: "b"})},
		"an optional one":               {change: read(Field{Type: money, Optional: true}), note: "按空值办理"},
		"a computed one":                {change: read(Field{Type: money, Computed: sum}), refusal: "自动计算的「新栏目」"},
		"an optional computed one": {
			change:  read(Field{Type: money, Optional: true, Computed: sum}),
			refusal: "自动计算的「新栏目」",
		},
		"one computed at the open stage": {change: read(Field{Type: money, At: "b", Computed: sum})},
		"a computed one and a last line that corrects": {
			refusal: "自动计算的「新栏目」",
			change: func(d *Definition) {
				read(Field{Type: money, Computed: sum})(d)
				d.Order = append(d.Order, Ask("fix"))
				d.Stage("fix").Corrects = true
			},
		},
		"another formula": {
			change:  func(d *Definition) { d.Field("total").Computed.Of = []string{"cost", "cost"} },
			refusal: "「合计」",
		},
		"a filled field is gone": {
			change:  func(d *Definition) { d.Field("sort").Name = "other" },
			refusal: "删除了字段「类别」",
		},
		"an empty field is gone": {change: func(d *Definition) { d.Field("paper").Name = "other" }},
		"the choice is gone": {
			change:  func(d *Definition) { d.Field("sort").Choices[0].Title = "丙" },
			refusal: "「类别」",
		},
		"another choice is gone":  {change: func(d *Definition) { d.Field("sort").Choices[1].Title = "丙" }},
		"a limit below the value": {change: func(d *Definition) { d.Field("cost").Most = 499 }, refusal: "「cost」"},
		"a limit at the value":    {change: func(d *Definition) { d.Field("cost").Most = 500 }},
		"another type": {
			change:  func(d *Definition) { d.Field("cost").Type = procedure.FieldNumber },
			refusal: "「cost」",
		},
		"a field becomes private": {
			change:  func(d *Definition) { d.Field("sort").Only = []string{"a"} },
			refusal: "改为保密字段",
		},
		"a field becomes public": {change: func(d *Definition) { d.Field("phone").Only = nil }, refusal: "查看范围将扩大"},
		"another stage reads it": {
			change: func(d *Definition) { d.Field("phone").Only = []string{"a", "b"} },
			note:   "在「b」可查看保密的「电话」",
		},
		"another post at its stage": {
			change: func(d *Definition) { d.Stage("a").Who.Role = procedure.Supervision },
			note:   "在「a」可查看保密的「电话」",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			next := changed(t, old, test.change)
			from, to := &Published{Definition: old}, &Published{Definition: next}
			was, err := from.Refit(t.Context(), SampleDistrict{}, from, []byte(form), procedure.Filer{}, Friday)
			require.NoError(t, err)
			fit, err := to.Refit(t.Context(), SampleDistrict{}, from, []byte(form), procedure.Filer{}, Friday)
			require.NoError(t, err)
			require.NotContains(t, string(MustMarshal(fit)), "13900000731")
			at := standing(old, was.Facts.Values, Result{Answer: procedure.Agree})
			at.Facts = was.Facts
			m := Migrate(old, next, at, fit)
			require.Equal(t, test.refusal == "", m.Refusal == "", m.Refusal)
			require.Contains(t, m.Refusal, test.refusal)
			require.Contains(t, string(MustMarshal(m.Notes)), test.note)
		})
	}
}
