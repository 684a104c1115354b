package interpreter_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/workflow"
	"pgregory.net/rapid"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/migration"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/test/need"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/interpreter"
	wt "gongzhi/workflows/workflowtest"
)

// Random cases move to a random version of their definition, at a random moment.

func copyOf(d *flow.Definition) *flow.Definition {
	var out flow.Definition
	if err := json.Unmarshal(d.Text(), &out); err != nil {
		panic(err)
	}
	return &out
}

func proven(d *flow.Definition) bool {
	return !slices.ContainsFunc(checker.Check(d).Flaws, func(f flow.Flaw) bool { return f.Code != "order.unreachable" })
}

// listsOf returns a list and all lists within it.
func listsOf(list *[]flow.Line) []*[]flow.Line {
	all := []*[]flow.Line{list}
	for _, l := range *list {
		for i := range l.Side {
			all = append(all, listsOf(&l.Side[i].Do)...)
		}
		if l.Each != nil {
			all = append(all, listsOf(&l.Each.Do)...)
		}
		if l.Every != nil {
			all = append(all, listsOf(&l.Every.Do)...)
		}
	}
	return all
}

// mutate makes one change to a definition. The result may have flaws.
func (a *author) mutate(d *flow.Definition) {
	list := oneOf(a, listsOf(&d.Order)...)
	i := a.upTo(len(*list) - 1)
	var stages []*flow.Stage
	for _, l := range d.Lines() {
		if l.Ask != nil {
			stages = append(stages, l.Ask)
		}
	}

	switch s, change := oneOf(a, stages...), a.upTo(9); {
	case change <= 2:
		name := fmt.Sprint("added", len(stages))
		*list = slices.Insert(*list, i, flow.Line{
			Name: name,
			When: a.when(),
			Ask: &flow.Stage{
				Title:   name,
				Does:    "办",
				Basis:   ownBasis,
				Who:     flow.Who{Role: procedure.Supervision, At: "district"},
				Within:  []flow.Period{a.period()},
				Answers: []flow.Answer{{Answer: procedure.Agree, Label: "同意"}},
			},
		})
	case change == 3 && len(*list) > 1 && len(stages) > 1 && (*list)[i].Ask != nil:
		*list = slices.Delete(*list, i, i+1)
	case change == 4:
		(*list)[i].When = []flow.Test{a.test()}
	case change == 5 && i > 0:
		(*list)[i-1], (*list)[i] = (*list)[i], (*list)[i-1]
	case change == 6:
		s.Who = flow.Who{
			Role: procedure.StreetOffice,
			At:   "district",
		}
		s.Sign = oneOf(a, procedure.InTurn, procedure.All, procedure.Any)
		s.Quorum = nil
	case change == 7:
		d.Clocks[0].Within[0].N += 1 + a.upTo(3)
	default:
		for _, s := range stages {
			s.Does = "办理"
			if len(s.Within) > 0 {
				s.Within[0].N = 1 + a.upTo(6)
			}
		}
	}
}

// anyVersions returns a proven definition, a proven mutation or copy of it, and a form. prepare adapts the
// definition first.
func anyVersions(
	t *rapid.T, prepare func(*flow.Definition),
) (old, next *flow.Definition, form flow.Values, stages []string) {
	for old == nil || !proven(old) {
		old, stages = anyDefinition(t)
		prepare(old)
	}

	a := &author{T: t}
	next = old
	for range oneOf(a, 1, 2, 3, 0) {
		d := copyOf(next)
		a.mutate(d)
		if proven(d) {
			next = d
		}
	}

	return old, next, flow.Values{
		{Name: "class", Is: oneOf(a, "缓", "急")},
		{Name: "quota", Is: "40000000"},
		{Name: "cost", Is: oneOf(a, "0", "30000000")},
		{Name: flow.FiledOn, Is: "2026-09-07"},
		{Name: "born", Is: oneOf(a, "1946-09-07", "1946-09-08")},
		unitsValue("places", "0101", "0201"),
	}, stages
}

// playSteps plays a case. step acts and returns the time until it is called again.
func playSteps(
	t wt.TestingT, d *flow.Definition, form flow.Values, step func(c *wt.Harness, n int) time.Duration,
) *wt.Harness {
	c := wt.New(t, wt.Monday)
	var tick func(n int)
	tick = func(n int) {
		if n == 200 {
			terminate(c)
			return
		}
		c.RegisterDelayedCallback(func() { tick(n + 1) }, step(c, n))
	}

	c.RegisterDelayedCallback(func() { tick(0) }, time.Minute)
	c.RegisterWorkflowWithOptions(caserun.Journalled(interpreter.Flow), workflow.RegisterOptions{Name: "flow"})
	filing := flowFiling(d, wt.Street("XW-01"), form)
	c.ExecuteWorkflow("flow", filing)
	require.NoError(t, c.GetWorkflowError())
	c.RequireReplay(interpreter.Flow, filing)
	require.Empty(t, c.Broken)
	require.Empty(t, c.Ledger().Faults)
	return c
}

func terminate(c *wt.Harness) time.Duration {
	c.Send(procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}, c.Must)
	return time.Hour
}

// agreeOnce gives the first open task its first answer, or waits.
func agreeOnce(c *wt.Harness) time.Duration {
	open := c.Ledger().In("open")
	if len(open) == 0 {
		return 12 * time.Hour
	}
	c.Send(procedure.Command{
		Action: procedure.ActAnswer,
		Task:   open[0].ID,
		Actor:  wt.Someone(open[0].Holder, 0),
		Answer: open[0].Options[0].Answer,
		Target: wt.AnyTargets[2],
	}, func(error) {})
	return time.Minute
}

// dueDays returns the last day of each task that needs an answer.
func dueDays(c *wt.Harness) map[*wt.LedgerTask]string {
	l, days := c.Ledger(), map[*wt.LedgerTask]string{}
	for _, e := range c.Events {
		if e.Type == procedure.TaskOpened || e.Type == procedure.TaskRedated {
			if p := wt.Payload[procedure.Redated](e); l.Tasks[p.Task].Live() && l.Tasks[p.Task].Parent == "" {
				days[l.Tasks[p.Task]] = p.Day
			}
		}
	}
	return days
}

// migrate makes a dry run, moves the case, and checks a moment later that the dry run was right.
func migrate(harness *wt.Harness, old, next *flow.Definition, form flow.Values) migration.Migration {
	var at flow.Position
	answer, err := harness.QueryWorkflow(flow.PositionQuery)
	harness.Must(err)
	harness.Must(answer.Get(&at))
	at.Now = harness.Now()
	fit := flow.Refit{Facts: next.Facts(form, procedure.Holder{Unit: "XW-01", UnitName: wt.UnitNames["XW-01"]})}
	raw, err := json.Marshal(fit)
	harness.Must(err)
	m := migration.Migrate(old, next, at, fit)
	head := harness.Head()
	before := dueDays(harness)

	harness.Send(procedure.Command{
		Action: procedure.ActMigrate,
		Actor:  wt.Person("管理员", "XW", procedure.Admin),
		Migrating: &procedure.Migrating{
			From:       1,
			To:         2,
			Definition: flow.Digest(next.Text()),
			Text:       next.Text(),
			Form:       raw,
		},
	}, func(err error) {
		if m.Refusal == "" {
			harness.Must(err)
		} else {
			require.ErrorContains(harness.T, err, m.Refusal)
		}
	})

	harness.RegisterDelayedCallback(func() {
		if m.Refusal != "" {
			require.Equal(harness.T, head, harness.Head(), "a refusal changes nothing")
			return
		}

		var promised []string
		for _, s := range m.Stands {
			day, err := m.Deadline(s, at, harness.Cal)
			harness.Must(err)
			promised = append(promised, s.Title+" "+map[bool]string{false: day.String()}[day.IsZero()])
		}

		settled := slices.ContainsFunc(m.Notes, func(note string) bool { return strings.Contains(note, "无需再次答复") })
		for task, day := range dueDays(harness) {
			for was, earlier := range before {
				require.True(harness.T, was.ID != task.ID || day >= earlier, "%s was due on %s, and is on %q",
					task.Stage, earlier, day)
			}
			if !settled { // the answers that stand may have ended the stage
				require.Contains(harness.T, promised, task.Stage+" "+day)
			}
		}

		for _, s := range m.Stands {
			asked := slices.ContainsFunc(harness.Ledger().In("open", "blocked"), func(t *wt.LedgerTask) bool {
				return t.Stage == s.Title
			})
			require.True(harness.T, asked || settled || s.Who == "", "nobody is asked at %s", s.Title)
		}
	}, time.Second)

	return m
}

// answersOf counts the answers on record, by stage and by stage and holder.
func answersOf(c *wt.Harness) (stages, holders map[string]int) {
	stages, holders = map[string]int{}, map[string]int{}
	for stage, all := range said(c.Events) {
		stages[stage] = len(slices.DeleteFunc(all, func(a procedure.Answer) bool { return a == procedure.NoAnswer }))
	}
	for _, t := range c.Ledger().In("answered") {
		holders[t.Stage+" "+t.Holder.Unit+" "+string(t.Holder.Role)]++
	}
	return stages, holders
}

func endingOf(c *wt.Harness) procedure.Outcome {
	return wt.Payload[procedure.Closed](c.Events[len(c.Events)-1]).Outcome
}

// withoutRaces removes what makes the way of a case depend on the time at which people answer.
func withoutRaces(d *flow.Definition) {
	for _, list := range listsOf(&d.Order)[1:] {
		for i, l := range *list {
			if l.Go != "" || l.End != nil {
				(*list)[i] = flow.Line{Name: l.Name, Copy: &flow.Copy{Who: d.Above, Why: "知悉"}}
			}
		}
	}
	for _, l := range d.Lines() {
		if l.Ask != nil {
			l.Ask.Silence = ""
		}
	}
}

func versionsText(old, next *flow.Definition) string {
	from, _ := yamlfile.Write(old)
	to, _ := yamlfile.Write(next)
	return fmt.Sprintf("%s\n---\n%s", from, to)
}

func TestProperty_RunningCasesMove(t *testing.T) {
	t.Parallel()
	need.Time(t)
	moved, refused := 0, 0
	rapid.Check(t, func(t *rapid.T) {
		m := oneOf(&author{T: t}, moveAmongCooperating, moveAmongRandomOfficials)(t,
			rapid.IntRange(0, 4).Draw(t, "moment"))
		if m.Track != nil {
			moved++
		}
		refused += min(len(m.Refusal), 1)
	})
	t.Logf("%d moved, %d refused", moved, refused)
	require.Greater(t, moved, 20)
	require.Positive(t, refused)
}

// moveAmongCooperating checks that a moved case gets every approval that a new one gets, none more often,
// and the same end.
func moveAmongCooperating(t *rapid.T, moment int) (m migration.Migration) {
	old, next, form, _ := anyVersions(t, withoutRaces)
	t.Log(versionsText(old, next))
	var stagesBefore, holdersBefore map[string]int

	c := playSteps(t, old, form, func(c *wt.Harness, n int) time.Duration {
		switch {
		case n == moment:
			stagesBefore, holdersBefore = answersOf(c)
			m = migrate(c, old, next, form)
			return time.Minute
		case m.Refusal != "":
			return terminate(c)
		}
		return agreeOnce(c)
	})

	if m.Track == nil {
		require.True(t, old != next || m.Refusal == "", m.Refusal)
		return m
	}
	fresh := playSteps(t, next, form, func(c *wt.Harness, _ int) time.Duration { return agreeOnce(c) })
	require.Equal(t, endingOf(fresh), endingOf(c))

	if endingOf(fresh).State == procedure.Terminated { // agreeing leads in a circle
		return m
	}
	stages, holders := answersOf(c)
	wantStages, wantHolders := answersOf(fresh)
	for _, stage := range slices.Sorted(maps.Keys(wantStages)) {
		require.Positive(t, stages[stage], "%s was skipped", stage)
	}

	for _, stage := range slices.Sorted(maps.Keys(stages)) {
		require.LessOrEqual(t, stages[stage], max(wantStages[stage], stagesBefore[stage]), "%s was asked again", stage)
	}
	for _, who := range slices.Sorted(maps.Keys(holders)) {
		require.LessOrEqual(t, holders[who], max(wantHolders[who], holdersBefore[who]), "%s was asked again", who)
	}

	return m
}

// moveAmongRandomOfficials checks that the dry run is right and the record stays in order, whatever happens before
// and after the move.
func moveAmongRandomOfficials(t *rapid.T, moment int) (m migration.Migration) {
	old, next, form, stages := anyVersions(t, func(*flow.Definition) {})
	t.Log(versionsText(old, next))
	moves := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) wt.Move { return wt.DrawMove(t, stages) }), 6, 12).
		Draw(t, "moves")

	playSteps(t, old, form, func(c *wt.Harness, n int) time.Duration {
		switch {
		case n >= len(moves):
			return terminate(c)
		case n == moment:
			m = migrate(c, old, next, form)
			require.True(t,
				old != next ||
					m.Refusal == "" ||
					strings.Contains(m.Refusal, "挂起") ||
					strings.Contains(m.Refusal, "暂停"),
				m.Refusal,
			)
		case len(c.Ledger().Order) > 0:
			c.Send(c.Command(moves[n]), func(error) {})
		}
		return moves[n].After + time.Minute
	})

	return m
}
