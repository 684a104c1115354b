// Package recovery rebuilds the workflows of running cases from their event logs ("records"), after Temporal (the
// "engine") has lost them or was restored from an older backup.
//
// A case records its inputs with its events. The package replays them in memory and checks that today's workflow code
// emits the recorded events (journal.go). Temporal then plays the same inputs (a caserun.Script), which has no side
// effect, and the case goes on.
//
// A case that an earlier release began has commands and events, but not what its activities returned, in which order
// parallel branches ran, or which code paths it took. For these the package searches for a script: it takes the
// likeliest input at each point, and revises its choices when an event differs. The search is frozen: it learns no new
// activity or signal.
package recovery

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"time"

	sdklog "go.temporal.io/sdk/log"
	"go.temporal.io/sdk/testsuite"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

type search struct {
	*Service
	ctx          context.Context
	now          time.Time
	filing       procedure.Filing
	caseWorkflow caserun.Func
	events       []procedure.Event
	commands     map[string]procedure.Command
	incoming     []Signal // the signals of which the record has no event, oldest first

	attempts  int
	exhausted bool           // its time or its attempts have run out
	cache     map[string]any // what was read from the database, by question
	err       error          // the error of a read; it ends the search
}

// Bounds of a search. A wrong choice nearly always shows within a few moves, so only the latest ones are
// revised in every way.
const (
	maxAttempts     = 2000
	maxSearchTime   = time.Minute
	recentChoices   = 24
	pairedChoices   = 9
	maxAlternatives = 12
)

// run returns the attempt that reproduces the record, or else the furthest one within maxAttempts and maxSearchTime. It
// sets s.exhausted.
func (s *search) run() (*attempt, error) {
	limited, cancel := context.WithTimeout(s.ctx, maxSearchTime)
	defer cancel()
	spent := func() bool { return s.err != nil || s.attempts >= maxAttempts || limited.Err() != nil }
	best := s.runAttempt(map[string]int{})
	for !best.hasReproducedAllEvents() && !spent() {
		better := s.improve(best, spent)
		if better == nil {
			break
		}
		best = better
	}
	s.exhausted = spent()
	return best, errors.Join(s.err, s.ctx.Err())
}

// improve returns an attempt that gets further than best by revising one choice or two recent ones. It returns nil if
// it finds none before spent reports that the search must stop.
func (s *search) improve(best *attempt, spent func() bool) *attempt {
	var found *attempt
	// revise tries the alternatives of some choices, the latest first, and calls then with each attempt
	// that is no better.
	revise := func(from *attempt, choices []choice, then func(*attempt, choice)) {
		for _, c := range slices.Backward(choices) {
			for _, alternative := range c.alternatives(best.matched) {
				if found != nil || spent() {
					return
				}
				picks := maps.Clone(from.picks)
				picks[c.key] = alternative
				switch a := s.runAttempt(picks); {
				case a.hasReproducedAllEvents() || a.matched > best.matched:
					found = a
				case then != nil:
					then(a, c)
				}
			}
		}
	}

	recent := max(0, len(best.choices)-recentChoices)
	revise(best, best.choices[recent:], nil)
	revise(best, slices.DeleteFunc(slices.Clone(best.choices[:recent]), func(c choice) bool { return !c.lasting }), nil)
	revise(best, best.choices[max(0, len(best.choices)-pairedChoices):], func(a *attempt, first choice) {
		later := a.choices[slices.IndexFunc(a.choices, func(c choice) bool { return c.key == first.key })+1:]
		revise(a, later[:min(len(later), pairedChoices)], nil)
	})
	return found
}

// runAttempt replays the workflow once in memory, and returns how far it got. picks gives the alternative to
// take, by choice.key.
func (s *search) runAttempt(picks map[string]int) *attempt {
	s.attempts++
	a := newAttempt(s, picks)
	err := runInMemory(func(ctx workflow.Context) error {
		return caserun.Play(ctx, s.caseWorkflow, s.filing, a.script.Start, a)
	})
	if err != nil && a.failure == nil {
		a.failure = errRefused // the workflow's own words may name people
	}
	return a
}

// runInMemory runs a workflow in the SDK's test environment. No activity is registered there.
func runInMemory(run func(workflow.Context) error) error {
	var suite testsuite.WorkflowTestSuite
	suite.SetLogger(sdklog.NewStructuredLogger(slog.New(slog.DiscardHandler)))
	env := suite.NewTestWorkflowEnvironment()
	env.SetTestTimeout(maxSearchTime)
	env.SetWorkflowRunTimeout(0) // its timer would keep the run in memory
	env.SetWorkerOptions(worker.Options{DeadlockDetectionTimeout: maxSearchTime})
	env.ExecuteWorkflow(run)
	return env.GetWorkflowError()
}

// choice is a point at which an attempt could have gone another way.
type choice struct {
	key     string
	n       int  // alternatives
	picked  int  // the index of one
	lasting bool // a wrong pick may show much later
	delay   bool // the pick is the number of events before which a signal does not arrive
}

// alternatives returns the picks other than c.picked to try at c, at most maxAlternatives. If c is a signal's delay,
// they are the longer delays within one of matched, which is the number of events that the failed attempt reproduced.
func (c choice) alternatives(matched int) (picks []int) {
	if c.delay {
		return slices.DeleteFunc([]int{matched + 1, matched, matched - 1}, func(n int) bool { return n <= c.picked })
	}
	for n := range min(c.n, maxAlternatives) {
		if n != c.picked {
			picks = append(picks, n)
		}
	}
	return picks
}

// readOnce returns the result of read, which it calls once per key for all attempts. An error is stored in s.err.
func readOnce[T any](s *search, key string, read func() (T, error)) T {
	if v, known := s.cache[key].(T); known {
		return v
	}
	v, err := read()
	if err != nil && s.err == nil {
		s.err = err
	}
	s.cache[key] = v
	return v
}
