package caserun

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// A chain is a sequence of approval stages in which a reviewer can return the case to an earlier stage, and an official
// can take an answer back before the next one has acted. This file builds and runs chains.

// ChainLink is one part of a chain: the stages it opens and how it runs.
type ChainLink struct {
	stages []procedure.Stage
	run    func(c Case, again []Option) *Round
}

// One returns a link of a single stage.
func One(stage procedure.Stage, opts ...Option) ChainLink {
	return ChainLink{
		[]procedure.Stage{stage},
		func(c Case, again []Option) *Round { return c.runRound(stage, slices.Concat(opts, again)...) },
	}
}

// Side returns a link that runs stages in parallel and waits for all. The first stage that ends in a return or
// a take-back decides the link. Otherwise the link's answer is that of the last stage listed, so only that
// stage can stop the chain.
func Side(stages ...procedure.Stage) ChainLink {
	return ChainLink{
		stages,
		func(c Case, again []Option) *Round {
			// A case that lacks all stages but one runs that stage as it did before the others were added.
			stages := slices.DeleteFunc(slices.Clone(stages), c.lacks)
			if len(stages) == 1 {
				return c.runRound(stages[0], again...)
			}

			rounds := make([]*Round, len(stages))
			work := make([]func(Case), len(stages))
			for i, stage := range stages {
				work[i] = func(c Case) { rounds[i] = c.runRound(stage) }
			}
			c.Together(work...)
			if c.IsOver() {
				return nil
			}
			for _, r := range rounds { // a take-back or a return applies to the whole link
				if r.undone != nil || r.answer == procedure.Return {
					return r
				}
			}
			return rounds[len(rounds)-1]
		},
	}
}

// Reviewing returns the link of a review that may ask the applicant for a supplement (补正), any number of times. The
// named clock is paused meanwhile. The link's answer is the last review's, or Abandon if the applicant gives up. watch
// is called before each supplement, with a condition that becomes true when that has ended. It must not block.
func Reviewing(review, supplement procedure.Stage, clock string, watch func(c Case, hasEnded func() bool)) ChainLink {
	return ChainLink{
		[]procedure.Stage{review},
		func(c Case, again []Option) *Round {
			r := c.runRound(review, again...)
			for r != nil && r.answer == procedure.Supplement {
				r = c.requestSupplement(r, supplement, clock, watch)
			}
			return r
		},
	}
}

// requestSupplement pauses a clock while the applicant completes the form, and returns the next review's round, or the
// supplement's if it is abandoned. Each side can take back its answer until the other has acted.
func (c Case) requestSupplement(
	review *Round, supplement procedure.Stage, clock string, watch func(Case, func() bool),
) *Round {
	for again := []Option(nil); ; {
		c.Deadlines().Pause(clock, "supplement", procedure.Applicant)
		hasEnded := false
		watch(c, func() bool { return hasEnded })
		completed := c.runRoundAfter(review, supplement, again...)
		hasEnded = true
		if completed == nil || completed.answer == procedure.Abandon {
			return completed
		}

		c.Deadlines().Resume(clock)
		if completed.undone != nil {
			review.undone = completed.undone
			return c.runRound(review.stage, KeepingAnswers(review))
		}

		next := c.runRoundAfter(completed, review.stage)
		if next == nil || next.undone == nil {
			return next
		}
		completed.undone = next.undone
		again = []Option{KeepingAnswers(completed)}
	}
}

// Before returns the link with prepare called each time before it runs. isTakenBack is true if it runs because its
// answer was taken back.
func (s ChainLink) Before(prepare func(c Case, isTakenBack bool)) ChainLink {
	return ChainLink{
		s.stages,
		func(c Case, again []Option) *Round {
			prepare(c, len(again) > 0)
			return s.run(c, again)
		},
	}
}

// After returns the link with follow called on each of its answers, before the chain goes on.
func (s ChainLink) After(follow func(c Case, answer procedure.Answer)) ChainLink {
	return ChainLink{
		s.stages,
		func(c Case, again []Option) *Round {
			r := s.run(c, again)
			if r != nil {
				follow(c, r.answer)
			}
			return r
		},
	}
}

// OnlyAfterReturn returns the link for a chain that passes over it the first time. A later link can
// return the case to it.
func (s ChainLink) OnlyAfterReturn() ChainLink {
	skipped := false
	return ChainLink{
		s.stages,
		func(c Case, again []Option) *Round {
			if !skipped {
				skipped = true
				return &Round{stage: s.stages[0]}
			}
			return s.run(c, again)
		},
	}
}

// Chain runs links in sequence, each entry as a new round. An answer may return the case to an earlier link, from which
// it repeats every link (逐级重审) or comes straight back (直达本环节). An answer may be taken back until the next
// holder acts (撤回). A form that an answer has changed after a return repeats every link, since their answers were
// given on another form, unless only clerical fields have changed. Chain returns the answer of the last link, or the
// first answer that stops it. It leaves out the stages that the case's version lacks.
func (c Case) Chain(links ...ChainLink) procedure.Answer {
	links = c.withoutAbsentStages(links)
	if len(links) == 0 {
		return procedure.NoAnswer
	}

	chain, led := c.lane.chain, c.lane.previous // the state of a chain around this one
	defer func() { c.lane.chain, c.lane.previous = chain, led }()
	var last *Round
	previous := make([]*Round, len(links)) // the latest round of each link
	came := make([]int, len(links))        // the link that led to each; -1 for the beginning

	came[0] = -1
	returned := c.rewrites // the version of the form at the last return
	var left []pathEntry   // the section's path at that return
	for i, straight := 0, -1; i < len(links) && !c.IsOver(); {
		c.lane.chain = stageNames(links[:i+1])
		var again []Option
		if previous[i] != nil && previous[i].undone != nil {
			again = append(again, KeepingAnswers(previous[i]))
		}

		c.lane.previous = nil
		if from := came[i]; from >= 0 && len(links[from].stages) == 1 {
			c.lane.previous = previous[from]
		}
		last = links[i].run(c, again)
		if last == nil {
			return procedure.NoAnswer
		}

		if last.undone != nil { // repeat the link whose answer was taken back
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
			next = slices.IndexFunc(links, func(s ChainLink) bool { return s.hasStage(last.back.returnTo) })
			straight = -1
			returned = c.rewrites
			left = c.lane.section.copyPath()
			if last.back.mode == procedure.Straight {
				straight = i
			}
		case straight > next && c.rewrites != returned && c.UsesNewPath(gate.RerunAfterRewrite.At(c.corrections)):
			straight = -1
		case straight > i:
			c.lane.section.restoreRounds(left, stageNames(links[i+1:straight]))
			next, straight = straight, -1
		}

		if next < len(links) {
			came[next] = i
		}
		i = next
	}

	if last == nil {
		return procedure.NoAnswer
	}
	return last.answer
}

// withoutAbsentStages returns the links without the stages that the case's version lacks. A link that has no other
// stage is left out.
func (c Case) withoutAbsentStages(links []ChainLink) (kept []ChainLink) {
	for _, link := range links {
		link.stages = slices.DeleteFunc(slices.Clone(link.stages), c.lacks)
		if len(link.stages) > 0 {
			kept = append(kept, link)
		}
	}
	return kept
}

// runRoundAfter runs a round during which the answer of the preceding round, led, can be taken back (撤回).
func (c Case) runRoundAfter(led *Round, stage procedure.Stage, opts ...Option) *Round {
	outer := c.lane.previous
	c.lane.previous = led
	r := c.runRound(stage, opts...)
	c.lane.previous = outer
	return r
}

func (s ChainLink) hasStage(stage string) bool {
	return slices.ContainsFunc(s.stages, func(o procedure.Stage) bool { return o.Name == stage })
}

func stageNames(links []ChainLink) []string {
	var names []string
	for _, s := range links {
		for _, stage := range s.stages {
			names = append(names, stage.Name)
		}
	}
	return names
}

// KeepingAnswers returns the option that asks a stage again and keeps the answers of round r, except one
// that was taken back.
func KeepingAnswers(r *Round) Option {
	var kept []*task
	for _, t := range r.tasks {
		if t.state == taskDone && t != r.undone {
			kept = append(kept, t)
		}
	}
	return func(a *askOptions) { a.keptAnswers, a.takenBack = kept, r.undone }
}
