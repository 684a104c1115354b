package flowchart

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/casepath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
	"gongzhi/internal/record"
)

// This file counts the open cases at each step of a procedure's flowchart, and how many of them are overdue.

// CountOnGraph returns the graph of a procedure with the numbers of the open cases on its steps. It counts those that
// the session sees.
func (s Service) CountOnGraph(ctx context.Context, p procedure.Procedure) (procedure.Graph, error) {
	g := graph.ForPage(p.Graph)
	standing, err := s.locateCases(ctx, p, g)
	for i, step := range g.Steps {
		if on := standing[step.ID]; len(on) > 0 {
			g.Steps[i].Count = &procedure.StepCount{Open: len(on), Late: len(on.numbers(true))}
		}
	}
	return *g, err
}

// ListOnStep returns the numbers of the cases that CountOnGraph counts on a step, or with late of the overdue
// ones. It is never nil.
func (s Service) ListOnStep(ctx context.Context, p procedure.Procedure, step string, late bool) ([]string, error) {
	standing, err := s.locateCases(ctx, p, graph.Clone(p.Graph))
	return standing[step].numbers(late), err
}

// casesOnStep says of each case on a step, by its number, whether it is overdue there.
type casesOnStep map[string]bool

func (on casesOnStep) numbers(onlyLate bool) []string {
	numbers := []string{}
	for number, late := range on {
		if late || !onlyLate {
			numbers = append(numbers, number)
		}
	}
	return numbers
}

// locateCases returns the open cases of a procedure that the session sees, by the steps of g on which they stand. No
// case stands on a mere offer.
func (s Service) locateCases(
	ctx context.Context, p procedure.Procedure, g *procedure.Graph,
) (map[string]casesOnStep, error) {
	positions, err := s.Reader.Positions(ctx, access.From(ctx).Scope, p.Kind, s.Clock.Now())
	if err != nil {
		return nil, err
	}

	standing := map[string]casesOnStep{}
	for _, at := range positions {
		steps, err := s.findSteps(ctx, p, g, at)
		if err != nil {
			return nil, err
		}
		for _, step := range steps {
			if step.Offered {
				continue
			}
			if standing[step.ID] == nil {
				standing[step.ID] = casesOnStep{}
			}
			standing[step.ID][at.Number] = standing[step.ID][at.Number] || at.Late
		}
	}

	return standing, nil
}

// findSteps returns the steps of g that correspond to a case's position. If several steps match the position's
// wait, it traces the case's events to find the open ones.
func (s Service) findSteps(
	ctx context.Context, p procedure.Procedure, g *procedure.Graph, at record.Position,
) ([]*procedure.GraphStep, error) {
	steps := casepath.StepsAt(p, g, at.Stage, at.Wait)
	if len(steps) < 2 {
		return steps, nil
	}
	events, err := s.Reader.Events(ctx, at.Number, 0, 0)
	if err != nil {
		return nil, err
	}

	path, err := casepath.Trace(g, events, casepath.Undoing{})
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(steps, func(step *procedure.GraphStep) bool {
		return !slices.Contains(path.OpenSteps(), step.ID)
	}), nil
}
