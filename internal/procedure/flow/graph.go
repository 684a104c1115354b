package flow

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	chart "gongzhi/internal/procedure/graph"
	"gongzhi/internal/slicex"
)

// This file turns a definition into the flowchart that users see. Each step of the definition (a Line) becomes a node,
// and the automatic ones are then removed.

// stepAuto is the kind of the step of a line that needs nobody, such as a copy or a jump.
const stepAuto = "auto"

// periodEndSuffix follows the name of a repeating line in the id of the step at which a period ends.
const periodEndSuffix = ":period"

// Flowchart returns the graph of the definition, without the lines that need nobody.
func (d *Definition) Flowchart() *procedure.Graph {
	c := d.newGraphBuilder()
	c.connectLines()
	c.detachChanges()
	c.reduce(c.findUsualSteps())
	return c.g
}

// reduce removes the steps of the kind stepAuto, sorts the others, and joins them by the ways that a case can take.
// They are sorted while each line still leads to the one below it, so that alternatives keep their order.
func (c *graphBuilder) reduce(usual []string) {
	g := c.g
	c.steps = slices.Clone(g.Steps)
	c.alignAlternatives()
	chart.Remove(g, func(s procedure.GraphStep) bool { return s.Kind == stepAuto })
	chart.SortByFlow(g)
	c.branch()
	chart.Complete(g)
	for i, s := range g.Steps {
		g.Steps[i].Exception = (!s.Optional && !slices.Contains(usual, s.ID)) || isException(g, s)
	}
}

// findUsualSteps returns the steps that a case can reach if every stage gives its first answer, or one that goes on
// to the next line.
func (c *graphBuilder) findUsualSteps() []string {
	isUsual := func(e procedure.GraphEdge) bool {
		stage := c.d.Stage(e.From)
		if stage == nil || len(e.Answers) == 0 || e.Passes {
			return true
		}
		return slices.ContainsFunc(stage.Answers, func(a Answer) bool {
			return slices.Contains(e.Answers, a.Answer) &&
				(a.Then == "" || a.Then == Onward || a.Answer == stage.Answers[0].Answer)
		})
	}
	return reachFrom("",
		slices.DeleteFunc(slices.Clone(c.g.Edges), func(e procedure.GraphEdge) bool { return !isUsual(e) }))
}

// isException reports whether a step is an end without success, or leads only back and to such ends.
func isException(g *procedure.Graph, s procedure.GraphStep) bool {
	fails := func(s procedure.GraphStep) bool {
		return s.Kind == procedure.StepEnd && s.States[0] != procedure.Completed
	}
	leadsBack := slices.ContainsFunc(g.Edges, func(e procedure.GraphEdge) bool { return e.From == s.ID && e.Back })
	leadsOn := slices.ContainsFunc(g.Edges, func(e procedure.GraphEdge) bool {
		return e.From == s.ID && !e.Back && !fails(*g.Step(e.To))
	})
	return fails(s) || (leadsBack && !leadsOn)
}

// graphBuilder collects the steps and edges of a definition.
type graphBuilder struct {
	d     *Definition
	g     *procedure.Graph
	phase string // the phase of the last stage
	group string // the line whose lanes are one step each, while these are added

	next    map[string]string     // the step below each line
	steps   []procedure.GraphStep // the steps of all lines
	exits   []procedure.GraphEdge // the edges by which a case leaves a line that has taken place
	arrival map[[2]string]string  // the step that an exit, given by its two ends, leads to on the main way
}

// newGraphBuilder returns a builder whose graph has a step for every line, and the edges of the lines that take place.
func (d *Definition) newGraphBuilder() *graphBuilder {
	c := &graphBuilder{
		d:       d,
		g:       &procedure.Graph{Background: []string{procedure.WaitCall}},
		phase:   "办理",
		next:    map[string]string{},
		arrival: map[[2]string]string{},
	}

	if first := FindLine(d.Order, func(l *Line) bool { return l.Ask != nil }); first != nil {
		c.phase = first.Ask.phase()
	}
	chart.AddEdge(c.g, procedure.GraphEdge{To: firstName(d.Order, "")})

	if d.Joins() {
		c.g.Steps = append(c.g.Steps, procedure.GraphStep{
			ID:       chart.WaitID(procedure.WaitJoined),
			Kind:     procedure.StepWait,
			Title:    "并案办理",
			Phase:    c.phase,
			Optional: true,
			Waits:    []string{procedure.WaitJoined},
		})
	}

	c.addList(d.Order, "")
	return c
}

// connectLines notes the exits, and adds the edge by which each line with a condition is skipped. It leaves out
// the edges to lines that do not exist. In a parallel group the skip is an exit too, because the case goes on
// with the other members.
func (c *graphBuilder) connectLines() {
	exits := chart.Clone(c.g)
	for _, l := range c.d.Lines() {
		if len(l.When) == 0 {
			continue
		}
		skip := procedure.GraphEdge{From: l.Name, To: c.next[l.Name], Passes: true}
		chart.AddEdge(c.g, skip)
		if c.g.Step(l.Name).Group != "" {
			chart.AddEdge(exits, skip)
		}
	}
	c.exits = exits.Edges
	c.g.Edges = slices.DeleteFunc(c.g.Edges, func(e procedure.GraphEdge) bool { return c.g.Step(e.To) == nil })
}

// detachChanges makes the stages to which only a change leads optional steps, which have no edges, and
// removes its other steps.
func (c *graphBuilder) detachChanges() {
	ofOrder := reachFrom("", c.g.Edges)
	for _, l := range c.d.Order {
		if !l.IsAnytime() {
			continue
		}
		own := slices.DeleteFunc(reachFrom(l.Name, c.g.Edges), func(id string) bool {
			return slices.Contains(ofOrder, id)
		})
		for i, s := range c.g.Steps {
			c.g.Steps[i].Optional = s.Optional || (s.Kind == procedure.StepTask && slices.Contains(own, s.ID))
		}
		c.g.Steps = slices.DeleteFunc(c.g.Steps, func(s procedure.GraphStep) bool {
			return !s.Optional && slices.Contains(own, s.ID)
		})
		c.g.Edges = slices.DeleteFunc(c.g.Edges, func(e procedure.GraphEdge) bool {
			return slices.Contains(own, e.From)
		})
	}
}

// reachFrom returns a step and all steps that the edges lead to from there.
func reachFrom(id string, edges []procedure.GraphEdge) []string {
	reached := []string{id}
	for i := 0; i < len(reached); i++ {
		for _, e := range edges {
			if e.From == reached[i] {
				reached = slicex.AppendMissing(reached, e.To)
			}
		}
	}
	return reached
}

func (s *Stage) phase() string { return cmp.Or(s.Segment, s.Title, "办理") }

// firstName returns the name of the first line of list, or otherwise if it has none.
func firstName(list []Line, otherwise string) string {
	if len(list) == 0 {
		return otherwise
	}
	return list[0].Name
}

// addList adds the lines of a list. after is the step that follows the list.
func (c *graphBuilder) addList(list []Line, after string) {
	for i, l := range list {
		c.addLine(l, firstName(list[i+1:], after))
	}
}

// addLine adds the step of a line and its edges. next is the step that follows it.
func (c *graphBuilder) addLine(l Line, next string) {
	step := c.describeStep(l)
	c.g.Steps = append(c.g.Steps, step)
	c.next[l.Name] = next
	onward := procedure.GraphEdge{From: l.Name, To: next}
	// branch adds the edge that an automatic line takes if its condition holds.
	branch := func(to string) {
		chart.AddEdge(c.g, procedure.GraphEdge{From: l.Name, To: to, Passes: true})
	}
	switch {
	case l.Ask != nil:
		for _, a := range c.d.exitsOf(l) {
			e := onward
			if a.Then != "" && a.Then != Onward {
				e.To, e.Label = a.Then, a.Label
			}
			e.Answers, e.Applies = []procedure.Answer{a.Answer}, c.mayBe(a.When, true)
			chart.AddEdge(c.g, e)
		}
	case l.Every != nil:
		c.addRepetition(l, onward)
	case l.Each != nil || len(l.Side) > 0:
		c.addLanes(l, next, branch)
	case l.ObjectionStage() != "":
		stage := l.ObjectionStage()
		chart.AddEdge(c.g, procedure.GraphEdge{From: l.Name, To: stage, Label: "有异议"})
		chart.AddEdge(c.g, procedure.GraphEdge{From: l.Name, To: c.d.lineAfterObjections(l, next)})
	case l.End != nil && len(l.When) > 0:
		end := c.describeStep(Line{Name: l.Name, End: l.End})
		end.ID = chart.Finish + ":" + l.Name
		c.g.Steps = append(c.g.Steps, end)
		branch(end.ID)
	case l.End != nil:
	case l.Go != "":
		branch(l.Go)
	default: // a day may have passed, and a linked case may end at once
		onward.Passes = (l.Show == nil && l.Open == nil) || (l.Open != nil && l.Open.Who == nil) ||
			step.Kind == stepAuto
		chart.AddEdge(c.g, onward)
	}

	if l.Call != nil {
		failed := c.d.CallFailedStage(l.Name)
		c.g.Steps = append(c.g.Steps, procedure.GraphStep{
			ID:       failed.Name,
			Kind:     procedure.StepTask,
			Title:    failed.Title,
			Phase:    c.phase,
			Optional: true,
			Stages:   []string{failed.Name},
			Line:     l.Name,
		})
	}
}

// labelTests returns a condition as the label of an edge. A test of what a stage has answered is named by
// the answers alone.
func (c *graphBuilder) labelTests(tests []Test) string {
	if len(tests) != 1 || tests[0].Not || c.d.Stage(tests[0].Of) == nil {
		return c.d.DescribeTests(tests)
	}
	var said []string
	for _, a := range c.d.Stage(tests[0].Of).Answers {
		if slices.Contains(tests[0].Is, string(a.Answer)) && !slices.Contains(said, a.summary()) {
			said = append(said, a.summary())
		}
	}
	return cmp.Or(strings.Join(said, "、"), c.d.DescribeTests(tests))
}

// describeStep returns the step of a line.
func (c *graphBuilder) describeStep(l Line) procedure.GraphStep {
	d := c.d
	s := procedure.GraphStep{ID: l.Name, Line: l.Name, Kind: procedure.StepWait, Applies: c.mayBe(l.When, true)}
	s.When = cmp.Or(c.describeRange(c.assume(passage{}, l.When, true)), d.DescribeTests(l.When))
	phase := c.phase
	switch {
	case l.Ask != nil:
		s.Kind = procedure.StepTask
		s.Title = l.Ask.Title
		s.Stages = []string{l.Name}
		s.Who, phase = cmp.Or(l.Ask.System, phrase.Join(l.Ask.Starters(), c.describePost)), l.Ask.phase()
	case l.Open != nil:
		s.Title, s.Waits = l.Open.Name(), []string{procedure.WaitChild}
		s.Stages = []string{l.Name + procedure.ChildStartSuffix, l.Name + procedure.ChildFailedSuffix}
		if l.Open.Who != nil {
			s.Kind = procedure.StepTask
			s.Who = c.describePost(*l.Open.Who)
			phase = l.Open.Name()
		}
	case l.Show != nil && l.Show.For != nil:
		s.Title, s.Waits = "公示 "+l.Show.For.Length().String(), []string{DisplayClock(l.Name, nil) + "*"}
		if investigation := d.Stage(l.Show.Objections); investigation != nil {
			phase = investigation.phase()
		}
	case l.Wait != nil:
		s.Title, s.Waits = l.Wait.Title, []string{l.Name}
	case l.Every != nil:
		s.Title, s.Waits = "每隔 "+l.Every.Period.Length().String(), []string{l.Name}
	case l.Phase != "":
		s.Kind = stepAuto
		s.Title = d.DescribeLine(l)
		phase = c.phaseOfExecution(l)
	case l.End != nil && len(l.When) == 0:
		s.Kind = procedure.StepEnd
		s.Title = l.End.State.Ending()
		s.States = []procedure.CaseState{l.End.State}
		if l.End.State == procedure.Completed {
			s.Title = "办结"
		}
	default:
		s.Kind, s.Title = stepAuto, d.DescribeLine(l)
	}

	if c.group == "" {
		c.phase = phase
	} else if s.Kind != stepAuto {
		s.Group = c.group
	}

	s.Phase = c.phase
	return s
}

// phaseOfExecution returns the part of the stage bar that the `phase` line l begins: that of the next stage before the
// end. So the approval is shown as done while the case waits.
func (c *graphBuilder) phaseOfExecution(l Line) string {
	lines := c.d.Lines()
	for _, next := range lines[slices.Index(lines, c.d.Line(l.Name)):] {
		if next.Ask != nil {
			return next.Ask.phase()
		}
		if !next.CanFallThrough() {
			break
		}
	}
	return "执行"
}

// describePost returns the title of the post that w names.
func (c *graphBuilder) describePost(w Who) string {
	if n := c.d.FindNaming(w.At); n != nil {
		return cmp.Or(n.Title, c.d.PostTitle(n.Role))
	}
	if w.IsFiler() {
		return filerTitle
	}
	return cmp.Or(w.Leader.Title(), c.d.PostTitle(w.Role))
}

// exitsOf returns the answers, the returns and the silence of a stage, each with a line that it leads to. An answer
// that goes back from a detour leads to every stage that makes this detour. Label is what the edge says.
func (d *Definition) exitsOf(l Line) (all []Answer) {
	for _, a := range l.Ask.Answers {
		a.Label = phrase.If(len(l.Ask.Answers) > 1 && a.Then != l.Name, a.summary())
		if a.Then != Back {
			all = append(all, a)
			continue
		}
		for _, o := range d.Lines() {
			if o.Ask != nil &&
				slices.ContainsFunc(o.Ask.Answers, func(b Answer) bool { return b.Aside && b.Then == l.Name }) {
				all = append(all, Answer{Answer: a.Answer, Then: o.Name, SkipsForm: a.SkipsForm})
			}
		}
	}

	for _, back := range l.Ask.Back {
		all = append(all, Answer{Answer: procedure.Return, Label: "退回", Then: back, SkipsForm: true})
	}
	if l.Ask.Silence != "" {
		all = append(all, Answer{Answer: procedure.Silent, Label: "逾期", Then: l.Ask.Silence, SkipsForm: true})
	}

	return all
}

// addLanes adds the lists of a line that runs them side by side. branch adds the edge that leads into a list.
func (c *graphBuilder) addLanes(l Line, after string, branch func(to string)) {
	lists := l.Lists()
	if c.group == "" && len(lists) > 1 &&
		!slices.ContainsFunc(lists, func(list []Line) bool { return !isSingleStage(list) }) {
		c.phase = (*slicex.Locate(lists[0], func(l Line) bool { return l.Ask != nil })).Ask.phase()
		c.group = l.Name
		defer func() { c.group = "" }()
	}

	for _, list := range lists {
		branch(firstName(list, after))
		c.addList(list, after)
	}
	if l.Each == nil {
		return
	}

	if f := c.d.Field(l.Each.Of); f != nil && (f.Optional || len(f.When) > 0) { // it may name no unit
		branch(after)
	}
}

// isSingleStage reports whether a list has one stage, and otherwise only lines that neither wait nor branch.
func isSingleStage(list []Line) bool {
	isMinor := func(l Line) bool { return l.Copy != nil || l.Enter != nil || l.Clock != nil || l.Issue != nil }
	rest := slices.DeleteFunc(slices.Clone(list), isMinor)
	return len(rest) == 1 && rest[0].Ask != nil
}

// addRepetition adds the list of a line that repeats it, with the edges that lead from its end to the next
// period and onward.
func (c *graphBuilder) addRepetition(l Line, onward procedure.GraphEdge) {
	periodEnd := l.Name + periodEndSuffix
	chart.AddEdge(c.g, procedure.GraphEdge{From: l.Name, To: firstName(l.Every.Do, periodEnd), Passes: true})
	c.addList(l.Every.Do, periodEnd)
	c.g.Steps = append(c.g.Steps, procedure.GraphStep{ID: periodEnd, Kind: stepAuto, Phase: c.phase})
	onward.From, onward.Passes = periodEnd, true
	chart.AddEdge(c.g, onward)
	if l.Every.Times > 1 {
		chart.AddEdge(c.g, procedure.GraphEdge{From: periodEnd, To: l.Name, Label: "下一期", Passes: true})
	}
}

// lineAfterObjections returns the step that follows a display without objections: next, or the line after it if next
// investigates them.
func (d *Definition) lineAfterObjections(display Line, next string) string {
	if next != display.ObjectionStage() {
		return next
	}
	g := &ControlGraph{d: d, After: map[string]string{}}
	g.linkSuccessors(d.Order, "")
	return g.After[next]
}

// mayBe returns the condition that tests can come out as wanted in a case, or nil if they read more than the
// fields of its filing.
func (c *graphBuilder) mayBe(tests []Test, wanted bool) procedure.CaseTest {
	comesLater := func(name string) bool {
		return name != CaseFiler &&
			(!c.d.IsFiledField(name) || (c.d.Field(name).Computed != nil && !c.d.isComputedFromFiling(name)))
	}
	if len(tests) == 0 || slices.ContainsFunc(NamesIn(tests...), comesLater) {
		return nil
	}
	return func(f procedure.Filing) bool {
		var facts Facts
		return json.Unmarshal(f.Facts, &facts) != nil || facts.Values.Hold(tests) == wanted
	}
}
