package nextstep

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
	"gongzhi/internal/record"
)

// Each answer to a task comes with a hint that says what happens next. To make the hints exact, this file removes
// from the procedure's flow graph the branches that this case cannot take, judging by its facts (the values of the
// form that the workflow gets).

// Branches has a procedure's graph without the branches that one case cannot take.
type Branches struct {
	byFacts  *procedure.Graph // for an answer that leaves the facts as they are
	byFiling *procedure.Graph // for an answer that may change them
}

// HasConditions reports whether a case can lack a step or an edge of g, which may be nil.
func HasConditions(g *procedure.Graph) bool {
	if g == nil {
		return false
	}
	return slices.ContainsFunc(g.Steps, func(s procedure.GraphStep) bool { return s.Applies != nil }) ||
		slices.ContainsFunc(g.Edges, func(e procedure.GraphEdge) bool { return e.Applies != nil })
}

// NewBranches returns the branches of g that the case of a filing can take.
func NewBranches(g *procedure.Graph, filing procedure.Filing) *Branches {
	withoutFacts := filing
	withoutFacts.Facts = nil // every condition on the facts then passes
	return &Branches{byFacts: keepPossible(g, filing), byFiling: keepPossible(g, withoutFacts)}
}

// keepPossible returns a copy of g without the steps and edges whose conditions fail, and with the titles that
// the steps have in this case.
func keepPossible(g *procedure.Graph, filing procedure.Filing) *procedure.Graph {
	fails := func(test procedure.CaseTest) bool { return test != nil && !test(filing) }
	g = graph.Clone(g)
	g.Edges = slices.DeleteFunc(g.Edges, func(e procedure.GraphEdge) bool { return fails(e.Applies) })
	graph.Remove(g, func(s procedure.GraphStep) bool { return fails(s.Applies) })

	for i, step := range g.Steps {
		if step.TitleIn != nil {
			g.Steps[i].Title = step.TitleIn(filing)
		}
	}
	return g
}

// graphAfter returns the graph that the case can follow after an answer to a task.
func (d Describer) graphAfter(option procedure.Option, t record.Task) *procedure.Graph {
	if d.Branches == nil || d.Branches.byFacts.StepOfStage(t.Stage) == nil {
		return d.Proc.Graph
	}
	stage, _ := d.Proc.Stage(t.Stage)
	// The graph of a definition tests only the filed fields, so an answer that only adds fields cannot change the path.
	onlyAddsFields := d.Proc.Definition != "" && len(stage.Writes) == 0
	if stage.EditsForm && option.TakesForm() && !onlyAddsFields {
		return d.Branches.byFiling
	}
	return d.Branches.byFacts
}
