package flow

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	chart "gongzhi/internal/procedure/graph"
	"gongzhi/internal/slicex"
)

// This file draws the conditions in a definition's flowchart. A condition becomes a fork before its step (line), with
// one edge into the step and one around it. A route whose conditions contradict each other is left out, so steps whose
// conditions exclude each other appear as alternative branches.

// otherwise ("in other cases") labels the route around a condition whose opposite cannot be written as a numeric range.
const otherwise = "其他情况"

// maxVisits limits how many routes from one outgoing edge (exit) are followed to a line with the conditions that they
// have assumed. One more route stands for all further ones.
const maxVisits = 8

// passage is the route of a case from an outgoing edge of a step to the next step that is drawn.
type passage struct {
	edge  procedure.GraphEdge // the edge, with the line that the case has come to
	known []claim             // the conditions assumed on this route, the latest first
	words string              // the condition under which the case takes this way
	seen  map[string]int      // how often the ways from this exit have come to each line
}

// assume returns the passage on which tests come out as given.
func (c *graphBuilder) assume(p passage, tests []Test, holds bool) passage {
	p.known = append([]claim{{c.simplifyTests(tests), holds}}, p.known...)
	p.edge.Applies = chart.Both(p.edge.Applies, c.mayBe(tests, holds))
	return p
}

// branch replaces the edges of the graph by the ways that lead from the exits of its steps.
func (c *graphBuilder) branch() {
	c.g.Edges = nil
	for _, e := range c.exits {
		if from := c.g.Step(e.From); e.From == "" || (from != nil && !from.Optional) {
			c.arrival[[2]string{e.From, e.To}] = c.approach(c.leave(e))
		}
	}
}

// forkOf returns the line with a name if its condition divides the ways, or else nil. The members of a parallel group
// do not, and neither does a line that is not drawn and only passes the case on.
func (c *graphBuilder) forkOf(name string) *Line {
	l := c.d.Line(name)
	s := slicex.Locate(c.steps, func(s procedure.GraphStep) bool { return s.ID == name })
	if l == nil || s == nil || len(l.When) == 0 {
		return nil
	}
	onlyPassesOn := s.Kind == stepAuto && l.Go == "" && l.End == nil && len(l.Lists()) == 0
	if s.Group != "" || onlyPassesOn {
		return nil
	}
	return l
}

// leave returns the passage that begins with an exit. Its stage has given one of the edge's answers, and the
// condition of its line still holds unless the values may have changed meanwhile. So does that of a stage to which
// the case returns.
func (c *graphBuilder) leave(e procedure.GraphEdge) passage {
	p, l := passage{edge: e, known: []claim{{holds: true}}, seen: map[string]int{}}, c.forkOf(e.From)
	if len(e.Answers) > 0 && !e.Passes {
		p.known[0].tests = []Test{
			{Of: e.From, Is: slicex.Map(e.Answers, func(a procedure.Answer) string { return string(a) })},
		}
	}

	mayChange := func(read string) bool {
		f := c.d.Field(read)
		return read == e.From || c.d.IsUpdatable(read) || l.Ask.Rewrites(read) || (f != nil && f.At == e.From)
	}
	if l != nil && l.Every == nil && (l.Ask == nil || !l.Ask.Corrects) &&
		!slices.ContainsFunc(NamesIn(l.When...), mayChange) {
		p.known = append(p.known, claim{c.simplifyTests(l.When), true})
	}
	if to := c.forkOf(e.To); to != nil && c.returnsToAsker(e) {
		p.known = append(p.known, claim{c.simplifyTests(to.When), true})
	}

	return p
}

// returnsToAsker reports whether an exit leads back to the stage that the case has come from: after a detour, or
// after a correction that only this stage asks for. A correction that changes what a condition reads rewinds the
// case, which is not drawn.
func (c *graphBuilder) returnsToAsker(e procedure.GraphEdge) bool {
	from, to := c.d.Stage(e.From), c.d.Stage(e.To)
	asksToo := func(o procedure.GraphEdge) bool { return o.To == e.From && o.From != e.To }
	return from != nil && to != nil && slices.ContainsFunc(to.Answers, func(a Answer) bool {
		return a.Then == e.From && (a.Aside || (from.Corrects && !slices.ContainsFunc(c.exits, asksToo)))
	})
}

// approach adds the edges for the passage p, which has reached a line. If that line has a condition, it follows both
// the route into the line and the route that skips it. It returns the step at which the main route arrives.
func (c *graphBuilder) approach(p passage) string {
	p.seen[p.edge.To]++
	if p.seen[p.edge.To] > maxVisits+1 { // this ends circles, and keeps ways that part and meet again from multiplying
		return ""
	}

	if p.seen[p.edge.To] > maxVisits {
		p.edge.Applies = nil
		p.known = nil
		p.words = ""
	}

	l := c.forkOf(p.edge.To)
	if l == nil {
		return c.enter(p)
	}
	into, around := c.assume(p, l.When, true), c.assume(p, l.When, false)
	p.edge.To, around.edge.To = c.next[l.Name], c.next[l.Name]
	if len(c.samplePassage(into)) == 0 {
		return c.approach(p)
	}

	into.words = cmp.Or(c.describeRange(into), c.labelTests(l.When))
	drawn := c.g.Step(l.Name)
	if drawn != nil {
		into.words, around.words = drawn.When, c.describeWayAround(around)
	}

	entered, passed := c.enter(into), ""
	if len(c.samplePassage(around)) > 0 {
		passed = c.approach(around)
	}
	if drawn != nil {
		return entered
	}

	return cmp.Or(passed, entered)
}

// enter adds the edge of the passage p if the line that p has reached is drawn as a step, and otherwise follows the
// exits of that line. It returns the step at which the main route arrives.
func (c *graphBuilder) enter(p passage) (arrival string) {
	if c.g.Step(p.edge.To) != nil {
		p.edge.Label = cmp.Or(p.edge.Label, p.words)
		chart.AddEdge(c.g, p.edge)
		merged := slicex.Locate(c.g.Edges, func(e procedure.GraphEdge) bool {
			return e.From == p.edge.From && e.To == p.edge.To
		})
		// If the merged edge's label lacks this condition, it ends with 等 ("etc.").
		if merged.Label != "" && !strings.Contains(merged.Label, p.edge.Label) {
			merged.Label = strings.TrimSuffix(merged.Label, "等") + "等"
		}
		return p.edge.To
	}
	for _, e := range c.exits {
		if e.From == p.edge.To && e.From != "" {
			onward := p
			onward.edge.To, onward.words = e.To, cmp.Or(e.Label, p.words)
			arrival = cmp.Or(arrival, c.approach(onward))
		}
	}
	return arrival
}

// describeWayAround returns the words for a passage that goes around a line: a range of one number, if
// that says it all.
func (c *graphBuilder) describeWayAround(p passage) string {
	if p.words != "" && (len(p.known) == 1 || !slices.Equal(p.known[0].names(), p.known[1].names())) {
		return otherwise
	}
	return cmp.Or(c.describeRange(p), otherwise)
}

// alignAlternatives puts neighbouring stages that exclude each other into one phase, where a page draws them side by
// side. A stage that names its phase keeps it.
func (c *graphBuilder) alignAlternatives() {
	aligned, moved := map[string]string{}, map[string]string{} // the new phases, by the stage and by the old phase
	var before *Line
	for _, l := range c.d.Lines() {
		if l.Ask == nil {
			continue
		}
		if before != nil && c.forkOf(l.Name) != nil &&
			len(c.samplePassage(c.assume(c.leave(procedure.GraphEdge{From: before.Name}), l.When, true))) == 0 {
			approval := phrase.If(slices.ContainsFunc(l.Ask.Answers, Answer.Agrees), "按条件审批")
			common := cmp.Or(aligned[before.Name], before.Ask.Segment, l.Ask.Segment, approval, "按条件办理")
			aligned[before.Name], aligned[l.Name] = common, cmp.Or(l.Ask.Segment, common)
			moved[before.Ask.phase()] = common
		}
		before = l
	}

	for i, s := range c.g.Steps {
		if c.d.Stage(s.ID) != nil { // its correction and the steps below it go where it goes
			moved[s.Phase] = aligned[strings.TrimSuffix(s.ID, SupplySuffix)]
		}
		c.g.Steps[i].Phase = cmp.Or(moved[s.Phase], s.Phase)
	}
}
