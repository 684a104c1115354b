package graph

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
)

// This file turns declared steps (see declare.go) into a flowchart, by adding the edges between them.

// New builds a graph from its steps in reading order. A case begins with the first that is neither an
// exception nor optional.
func New(declared ...Node) *procedure.Graph {
	g := &procedure.Graph{}
	nodes := flatten(g, declared)
	for _, to := range nextSteps(nodes, "") {
		AddEdge(g, procedure.GraphEdge{To: to})
	}

	phase := ""
	for i, n := range nodes {
		n.step.Phase = cmp.Or(n.step.Phase, phase)
		if n.isUsual() {
			phase = n.step.Phase
		}
		g.Steps = append(g.Steps, n.step)
		if n.isEntry {
			AddEdge(g, procedure.GraphEdge{To: n.step.ID})
		}
		if !n.step.Optional && n.step.Kind != procedure.StepEnd {
			addExits(g, n, nextSteps(nodes[i+1:], n.step.Group))
		}
	}

	Complete(g)
	return g
}

// flatten returns the single steps of nodes, and adds their background waits to g.
func flatten(g *procedure.Graph, nodes []Node) (all []Node) {
	for _, n := range nodes {
		g.Background = append(g.Background, n.background...)
		all = append(all, flatten(g, n.members)...)
		if n.step.ID != "" {
			all = append(all, n)
		}
	}
	return all
}

func (n Node) isUsual() bool { return !n.step.Optional && !n.step.Exception }

// nextSteps returns the first usual step of nodes outside the group own, with the other members of its group.
func nextSteps(nodes []Node, own string) (ids []string) {
	first := slices.IndexFunc(nodes, func(n Node) bool { return n.isUsual() && (own == "" || n.step.Group != own) })
	if first < 0 {
		return nil
	}
	for i, n := range nodes {
		if i == first || (n.step.Group != "" && n.step.Group == nodes[first].step.Group) {
			ids = append(ids, n.step.ID)
		}
	}
	return ids
}

// addExits adds the edges that leave n, and the ends that they lead to. The answers that n does not name lead to next.
func addExits(g *procedure.Graph, n Node, next []string) {
	onward := procedure.GraphEdge{From: n.step.ID, Passes: n.mayPass}
	for _, o := range n.options {
		if !slices.ContainsFunc(n.exits, func(e exit) bool { return slices.Contains(e.Answers, o.Answer) }) {
			onward.Answers = append(onward.Answers, o.Answer)
		}
	}

	if n.then != "" {
		next = []string{n.then}
	}
	if len(n.options) > 0 && len(onward.Answers) == 0 {
		next = nil
	}

	for _, to := range next {
		onward.To = to
		AddEdge(g, onward)
	}

	for _, e := range n.exits {
		e.From = n.step.ID
		if e.beside {
			e.Answers, e.Passes = onward.Answers, onward.Passes
		}
		if e.end != nil {
			e.To = addEnd(g, *e.end, n.step)
		}
		AddEdge(g, e.GraphEdge)
	}
}

// addEnd adds an end to the phase of the step from, unless that phase has it already, and returns its id.
func addEnd(g *procedure.Graph, end, from procedure.GraphStep) string {
	end.ID, end.Phase = Finish+":"+from.ID+":"+string(end.States[0]), from.Phase
	for _, s := range g.Steps {
		if s.Phase == end.Phase && s.Title == end.Title && slices.Equal(s.States, end.States) {
			return s.ID
		}
	}
	g.Steps = append(g.Steps, end)
	return end.ID
}

// Complete derives from the order of g's steps its phases, and which edges lead back.
func Complete(g *procedure.Graph) {
	g.Phases = nil
	place := map[string]int{"": -1}
	for i, s := range g.Steps {
		place[s.ID] = i
		if phase := (procedure.GraphPhase{Name: s.Phase}); !s.Optional && !slices.Contains(g.Phases, phase) {
			g.Phases = append(g.Phases, phase)
		}
	}
	for i, e := range g.Edges {
		g.Edges[i].Back = place[e.To] <= place[e.From] && g.Step(e.To).Kind != procedure.StepEnd
	}
}

// maxLabel is the number of characters up to which the labels of a merged edge are all listed.
const maxLabel = 10

// AddEdge adds an edge to g, or merges it into the one that joins the same steps.
func AddEdge(g *procedure.Graph, e procedure.GraphEdge) {
	i := slices.IndexFunc(g.Edges, func(o procedure.GraphEdge) bool { return o.From == e.From && o.To == e.To })
	if i < 0 {
		g.Edges = append(g.Edges, e)
		return
	}

	o := &g.Edges[i]
	joined := o.Label + "、" + e.Label
	switch {
	case o.Label == "" || e.Label == "":
		o.Label = ""
	case o.Label != e.Label && len([]rune(joined)) <= maxLabel:
		o.Label = joined
	}

	o.Answers = slices.Concat(o.Answers, e.Answers)
	o.AnyAnswer = o.AnyAnswer || e.AnyAnswer
	o.Passes = o.Passes || e.Passes
	o.Taken = o.Taken || e.Taken
	o.Applies = either(o.Applies, e.Applies)
}

// either returns the condition that one of a and b holds. nil is a condition that may always hold.
func either(a, b procedure.CaseTest) procedure.CaseTest {
	if a == nil || b == nil {
		return nil
	}
	return func(f procedure.Filing) bool { return a(f) || b(f) }
}

// Both returns the condition that a and b hold. nil is a condition that may always hold.
func Both(a, b procedure.CaseTest) procedure.CaseTest {
	switch {
	case a == nil:
		return b
	case b == nil:
		return a
	}
	return func(f procedure.Filing) bool { return a(f) && b(f) }
}
