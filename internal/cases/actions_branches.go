package cases

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
	"gongzhi/internal/record"
)

// Each answer to a task comes with a hint that says what happens next. To make the hints exact, this file removes
// from the procedure's flow graph the branches that this case cannot take, judging by its facts (the values of the
// form that the workflow gets).

// maxEventsForBranches is the length up to which a case's log is read for the hints about next steps.
const maxEventsForBranches = 2000

// caseBranches has a procedure's graph without the branches that one case cannot take.
type caseBranches struct {
	byFacts  *procedure.Graph // for an answer that leaves the facts as they are
	byFiling *procedure.Graph // for an answer that may change them
}

// loadBranches returns the branches that a case can take. It returns nil if the user has nothing to answer, if no
// branch has a condition, or if the case is too long.
func (s *Service) loadBranches(ctx context.Context, loaded Loaded) (*caseBranches, error) {
	isOwn := func(t record.Task) bool { return t.Unfinished() && loaded.answersTask(t) }
	if !hasConditions(loaded.Proc.Graph) || loaded.Case.Seq > maxEventsForBranches ||
		!slices.ContainsFunc(loaded.Tasks, isOwn) {
		return nil, nil
	}

	events, err := s.Reader.Events(ctx, loaded.Case.Number, 0, 0)
	if err != nil {
		return nil, err
	}
	filing, err := s.FilingWithCurrentFacts(ctx, events)
	if err != nil {
		return nil, err
	}

	if filing.Parent != nil && filing.Parent.After != "" {
		preceding, err := s.Reader.Case(ctx, access.Everything, filing.Parent.After)
		if err != nil && !procedure.IsNotFound(err) {
			return nil, err
		}
		if err == nil && !preceding.State.Open() { // nothing is left to wait for
			filing.Parent.After = ""
		}
	}

	return newCaseBranches(loaded.Proc.Graph, filing), nil
}

func hasConditions(g *procedure.Graph) bool {
	if g == nil {
		return false
	}
	return slices.ContainsFunc(g.Steps, func(s procedure.GraphStep) bool { return s.Applies != nil }) ||
		slices.ContainsFunc(g.Edges, func(e procedure.GraphEdge) bool { return e.Applies != nil })
}

func newCaseBranches(g *procedure.Graph, filing procedure.Filing) *caseBranches {
	withoutFacts := filing
	withoutFacts.Facts = nil // every condition on the facts then passes
	return &caseBranches{byFacts: keepPossible(g, filing), byFiling: keepPossible(g, withoutFacts)}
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
func (loaded Loaded) graphAfter(option procedure.Option, t record.Task) *procedure.Graph {
	if loaded.branches == nil || loaded.branches.byFacts.StepOfStage(t.Stage) == nil {
		return loaded.Proc.Graph
	}
	stage, _ := loaded.Proc.Stage(t.Stage)
	// The graph of a definition tests only the filed fields, so an answer that only adds fields cannot change the path.
	onlyAddsFields := loaded.Proc.Definition != "" && len(stage.Writes) == 0
	if stage.EditsForm && option.TakesForm() && !onlyAddsFields {
		return loaded.branches.byFiling
	}
	return loaded.branches.byFacts
}
