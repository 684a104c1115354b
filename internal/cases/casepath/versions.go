package casepath

import (
	"slices"

	"gongzhi/internal/procedure"
)

// StepsAt returns the steps of g, today's flowchart of p, that stand for an open stage or, without one, for a wait. A
// case of an earlier version may be at a step that g lacks. It then counts on the last step before it that g has.
func StepsAt(p procedure.Procedure, g *procedure.Graph, stage, wait string) []*procedure.GraphStep {
	if steps := findSteps(g, stage, wait); len(steps) > 0 {
		return steps
	}

	for version := p.Versions().Latest() - 1; version > 0; version-- {
		earlier := p.InVersion(version).Graph
		steps := findSteps(earlier, stage, wait)
		if len(steps) == 0 || steps[0].Offered {
			continue
		}

		at := slices.IndexFunc(earlier.Steps, func(s procedure.GraphStep) bool { return s.ID == steps[0].ID })
		for _, before := range slices.Backward(earlier.Steps[:at]) {
			step := g.Step(before.ID)
			if step != nil && step.Kind != procedure.StepEnd && !step.Optional && !step.Offered {
				return []*procedure.GraphStep{step}
			}
		}
	}
	return nil
}

func findSteps(g *procedure.Graph, stage, wait string) []*procedure.GraphStep {
	if stage == "" {
		return g.StepsOfWait(wait)
	}
	if step := g.StepOfStage(stage); step != nil {
		return []*procedure.GraphStep{step}
	}
	return nil
}
