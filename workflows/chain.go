package workflows

import (
	"slices"

	"gongzhi/procedure"
	"gongzhi/workflows/gate"
)

// Step is one link of a chain: the stages it opens and how it runs.
type Step struct {
	stages []procedure.Stage
	run    func(c Case, again []Option) *round
}

// One returns a step of a single stage.
func One(stage procedure.Stage, opts ...Option) Step {
	return Step{[]procedure.Stage{stage}, func(c Case, again []Option) *round { return c.runRound(stage, slices.Concat(opts, again)...) }}
}

// Side returns a step that runs stages in parallel and waits for all. The first stage that ends in a return or a take-back decides the
// step. Otherwise the step's answer is that of the last stage listed, so only that stage can stop the chain.
func Side(stages ...procedure.Stage) Step {
	return Step{stages, func(c Case, _ []Option) *round {
		rounds := make([]*round, len(stages))
		work := make([]func(Case), len(stages))
		for i, stage := range stages {
			work[i] = func(c Case) { rounds[i] = c.runRound(stage) }
		}
		c.Together(work...)
		if c.isOver() {
			return nil
		}
		for _, r := range rounds { // a take-back or a return applies to the whole step
			if r.undone != nil || r.answer == procedure.Return {
				return r
			}
		}
		return rounds[len(rounds)-1]
	}}
}

// Chain runs steps in sequence, each entry as a new round. An answer may return the case to an earlier step, from which it
// repeats every step (重走) or comes straight back (直达). An answer may be taken back until the next holder acts (撤回). A form that
// an answer has changed after a return repeats every step, since their answers were given on another form, unless only clerical
// fields have changed. Chain returns the answer of the last step, or the first answer that stops it.
func (c Case) Chain(steps ...Step) procedure.Answer {
	chain, led := c.lane.chain, c.lane.previous // of a chain around this one
	defer func() { c.lane.chain, c.lane.previous = chain, led }()
	var last *round
	previous := make([]*round, len(steps)) // the latest round of each step
	came := make([]int, len(steps))        // the step that led to each; -1 for the beginning
	came[0] = -1
	returned := c.rewrites // the version of the form at the last return
	var left []step        // the section's path at that return
	for i, straight := 0, -1; i < len(steps) && !c.isOver(); {
		c.lane.chain = stageNames(steps[:i+1])
		var again []Option
		if previous[i] != nil && previous[i].undone != nil {
			again = append(again, withKeptAnswers(previous[i]))
		}
		c.lane.previous = nil
		if from := came[i]; from >= 0 && len(steps[from].stages) == 1 {
			c.lane.previous = previous[from]
		}
		last = steps[i].run(c, again)
		if last == nil {
			return procedure.NoAnswer
		}
		if last.undone != nil { // repeat the step whose answer was taken back
			from := came[i]
			previous[from].undone = last.undone
			straight = -1
			if from < i-1 {
				straight = i
			}
			i = from
			continue
		}
		previous[i] = last
		next := i + 1
		if o, _ := last.stage.Option(last.answer); last.answer != procedure.Return && o.Effect == procedure.Stop {
			return last.answer
		}
		switch {
		case last.answer == procedure.Return:
			next = slices.IndexFunc(steps, func(s Step) bool { return s.hasStage(last.back.returnTo) })
			straight, returned, left = -1, c.rewrites, c.lane.section.copyPath()
			if last.back.mode == procedure.Straight {
				straight = i
			}
		case straight > next && c.rewrites != returned && c.usesNewPath(gate.RerunAfterRewrite.At(c.corrections)):
			straight = -1
		case straight > i:
			c.lane.section.restoreRounds(left, stageNames(steps[i+1:straight]))
			next, straight = straight, -1
		}
		if next < len(steps) {
			came[next] = i
		}
		i = next
	}
	if last == nil {
		return procedure.NoAnswer
	}
	return last.answer
}

// runRoundAfter runs a round during which the answer of the preceding round, led, can be taken back (撤回).
func (c Case) runRoundAfter(led *round, stage procedure.Stage, opts ...Option) *round {
	outer := c.lane.previous
	c.lane.previous = led
	r := c.runRound(stage, opts...)
	c.lane.previous = outer
	return r
}

func (s Step) hasStage(stage string) bool {
	return slices.ContainsFunc(s.stages, func(o procedure.Stage) bool { return o.Name == stage })
}

func stageNames(steps []Step) []string {
	var names []string
	for _, s := range steps {
		for _, stage := range s.stages {
			names = append(names, stage.Name)
		}
	}
	return names
}

// withKeptAnswers returns the option that asks a stage again and keeps the answers of round r, except one that was taken back.
func withKeptAnswers(r *round) Option {
	var kept []*task
	for _, t := range r.tasks {
		if t.state == taskDone && t != r.undone {
			kept = append(kept, t)
		}
	}
	return func(a *askOptions) { a.keptAnswers, a.takenBack = kept, r.undone }
}
