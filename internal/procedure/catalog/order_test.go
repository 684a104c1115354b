package catalog

import (
	"slices"

	"gongzhi/internal/procedure"
)

// The lists that repeat the order of stages, compared with the graph.

// listNextSteps returns the ids of the steps at which a case can stand after an answer. It looks past the steps that
// need no answer of their own: waits, those that a case may skip, and those that run beside the answered one.
func listNextSteps(
	g *procedure.Graph, from *procedure.GraphStep, stage string, answer procedure.Answer,
) (ids []string) {
	follow := func(takes func(procedure.GraphEdge) bool) {
		for _, e := range g.Edges {
			if takes(e) && !slices.Contains(ids, e.To) {
				ids = append(ids, e.To)
			}
		}
	}

	isStandIn := from.ID != stage // the edges have the answers of the step's first stage only
	follow(func(e procedure.GraphEdge) bool {
		return e.From == from.ID && (isStandIn || e.AnyAnswer || slices.Contains(e.Answers, answer))
	})

	for i := 0; i < len(ids); i++ {
		step := g.Step(ids[i])
		follow(func(e procedure.GraphEdge) bool {
			return e.From == step.ID && (e.Passes || step.Kind == procedure.StepWait)
		})
	}

	return ids
}

// checkThen demands that the graph leads from each answer to the stages of its Option.Then. An optional step has no
// edges to compare, and a stage that only another version asks has no step.
func (s *subject) checkThen() {
	for _, stage := range s.Stages {
		from := s.Graph.StepOfStage(stage.Name)
		if from == nil || from.Optional {
			continue
		}
		for _, o := range stage.Options {
			next, answer := listNextSteps(s.Graph, from, stage.Name, o.Answer), stage.Name+":"+string(o.Answer)
			for _, name := range o.Then {
				to := s.Graph.StepOfStage(name)
				_, exists := s.Stage(name) // checkStageNames reports one that does not
				if !exists || (to != nil && (to.Optional || slices.Contains(next, to.ID))) {
					continue
				}
				if !s.excepted(otherThen, answer+">"+name) {
					s.fault(
						"%s has Then %s, and the graph leads to %v: add the edge, mark a step Maybe, or correct Then",
						answer, name, next,
					)
				}
			}
		}
	}
}

// listLaterSteps returns the ids of the steps that a case can reach from some steps without going back.
func listLaterSteps(g *procedure.Graph, from ...string) (ids []string) {
	for _, step := range g.Steps { // in reading order, so every edge that leads on begins at an earlier step
		if slices.ContainsFunc(g.Edges, func(e procedure.GraphEdge) bool {
			return e.To == step.ID && !e.Back && (slices.Contains(from, e.From) || slices.Contains(ids, e.From))
		}) {
			ids = append(ids, step.ID)
		}
	}
	return ids
}

// findGaps returns the steps that a case can pass between two of the steps with these ids, and that are none of them.
func findGaps(g *procedure.Graph, ids []string) (gaps []*procedure.GraphStep) {
	isListed := func(id string) bool { return slices.Contains(ids, id) }
	for _, id := range listLaterSteps(g, ids...) {
		if !isListed(id) && slices.ContainsFunc(listLaterSteps(g, id), isListed) {
			gaps = append(gaps, g.Step(id))
		}
	}
	return gaps
}

// checkSections demands that a case does not leave a section for another stage and then come back into it.
func (s *subject) checkSections() {
	for _, section := range s.intake.Corrections.Sections {
		var ids []string
		for _, name := range section {
			if step := s.Graph.StepOfStage(name); step != nil {
				ids = append(ids, step.ID)
			}
		}
		for _, gap := range findGaps(s.Graph, ids) {
			if gap.Kind == procedure.StepTask {
				s.fault("add %s to the section %v: the graph has it between two of those stages", gap.ID, section)
			}
		}
	}
}

// checkAmendmentTimes demands that an amendment names only stages and waits of the graph, and that it does not close
// at a step and open again at a later one, unless Amendment.Unless says so.
func (s *subject) checkAmendmentTimes() {
	for _, stage := range s.Amendments() {
		a := stage.Amends
		var ids []string
		for _, name := range slices.Concat(a.During, a.BeforeExecution, a.Unless) {
			steps := s.Graph.StepsOfWait(name)
			if step := s.Graph.StepOfStage(name); step != nil {
				steps = append(steps, step)
			}
			_, isStage := s.Stage(name)
			if len(steps) == 0 && !isStage && !slices.Contains(s.Graph.Background, name) &&
				!s.excepted(sharedNames, name) {
				s.fault("the amendment %s names %s: add that stage or wait to the graph, or correct the name",
					stage.Name, name)
			}
			for _, step := range steps {
				if !slices.Contains(a.Unless, name) {
					ids = append(ids, step.ID)
				}
			}
		}

		for _, gap := range findGaps(s.Graph, ids) {
			names := slices.Concat(gap.Stages, gap.Waits)
			isMeant := slices.ContainsFunc(names, func(name string) bool { return slices.Contains(a.Unless, name) })
			if !isMeant && !s.excepted(amendmentGaps, stage.Name+">"+names[0]) {
				s.fault("add %s to Amendment.During of %s, or to Unless: it lies between two listed steps",
					names[0], stage.Name)
			}
		}
	}
}
