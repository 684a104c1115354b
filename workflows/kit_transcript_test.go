package workflows

import (
	"cmp"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/worker"
)

// perform plays a script against the clock.
func (f *family) perform(t *testing.T, s script) *harness {
	t.Helper()
	return f.performBefore(t, s, func(*harness) {})
}

type firstPlay struct {
	sync.Mutex
	played *harness
}

// performOnce is perform for tests that only read what has happened: they share one play of a recorded script, which
// must be unchanged. A play that fails is not kept, so the next test fails with its own.
func (f *family) performOnce(t *testing.T, s script) *harness {
	t.Helper()
	entry, _ := f.firstPlays.LoadOrStore(s.name, &firstPlay{})
	first := entry.(*firstPlay)
	first.Lock()
	defer first.Unlock()
	if first.played == nil {
		c := f.perform(t, s)
		first.played = &harness{events: c.events, commands: c.commands, cal: c.cal, empty: c.empty, street: c.street}
	}
	c := first.played
	return &harness{t: t, events: slices.Clone(c.events), commands: c.commands, cal: c.cal, empty: c.empty, street: c.street}
}

// performBefore plays a script for somebody who has prepared to watch.
func (f *family) performBefore(t *testing.T, s script, prepare func(*harness)) *harness {
	t.Helper()
	c := newHarness(t, s.start)
	prepare(c)
	f.playScenes(c, s)
	return c
}

// playScenes plays a script on a harness that has been prepared.
func (f *family) playScenes(c *harness, s script) {
	c.t.Helper()
	f.prepareFakes(c, s)
	c.registerFake(c)
	for i, scene := range s.scenes {
		act := func() {
			if scene.long {
				c.SetContinueAsNewSuggested(true)
			}
			if scene.signal != "" {
				c.SignalWorkflow(scene.signal, scene.news)
			}
			then := c.must
			if scene.refused != "" {
				then = c.refused(scene.refused)
			}
			for _, cmd := range scene.acts(c) {
				c.send(cmd, then)
			}
		}
		if moment := at(scene.at).Sub(at(s.start)); moment > 0 {
			c.at(scene.at, act)
		} else { // at the start itself: one after the other
			c.later(time.Duration(i+1)*time.Minute, act)
		}
	}
	require.Equal(c.t, s.state, c.play(f.Workflows[s.filing.Kind], s.filing).State)
}

// prepareFakes makes the activities answer as the script says.
func (f *family) prepareFakes(c *harness, s script) {
	c.street = s.street
	c.kin.refuses = s.bars
	if s.vacant != "" {
		c.empty[s.vacant] = true
	}
	if model := cmp.Or(s.fake, f.Fake); model != nil {
		c.fake = model.Clone()
	}
}

// registerFake registers the methods of the fake as activities, but for Clone.
func (c *harness) registerFake(r worker.ActivityRegistry) {
	if c.fake != nil {
		r.RegisterActivityWithOptions(c.fake, activity.RegisterOptions{SkipInvalidStructFunctions: true})
	}
}

// performInManyRuns plays a script whose case continues as new at every step. Whether the case saves its state or passes on
// its journal, it must do the same as in one run.
func (f *family) performInManyRuns(t *testing.T, s script) {
	t.Helper()
	c := f.performBefore(t, s, func(c *harness) { c.SetContinueAsNewSuggested(true) })

	golden(t, s.name, c.transcript())
	fewestHandovers := max(1, min(3, len(s.scenes)-1)) // the last scene ends the case
	require.GreaterOrEqual(t, len(c.runs), min(3, fewestHandovers+1))
	if s.filing.Definition != "" {
		require.GreaterOrEqual(t, c.checkpoints(), fewestHandovers)
	}
}
