package forms

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// openingDelays are how long after its arrival the form of a task is opened.
var openingDelays = []time.Duration{0, 150 * 24 * time.Hour}

// lastForms end the play of a model early. A whole election takes long, and the model "ruling" plays one to its end.
var lastForms = map[string]string{"programme": "party.request", "election": "election.vetting"}

// TestNoFormProposesWhatItRefuses opens the form of each task of each model, at once and months later. It takes the
// proposals as the console does and types nothing. The check may then miss values, but must refuse none that is shown.
func TestNoFormProposesWhatItRefuses(t *testing.T) {
	t.Parallel()
	for _, m := range sim.Models() {
		if m.Weight == 0 {
			continue
		}
		t.Run(m.Name, func(t *testing.T) {
			t.Parallel()
			watcher := &proposalWatcher{
				t:        t,
				lastForm: lastForms[m.Name],
				watched:  map[*sim.Case]bool{},
				opened:   map[string]bool{},
			}
			models := slicex.Map(sim.Models(), watcher.watchModel)
			played := watcher.watchModel(m)
			played.Rounds = 1

			require.NoError(t, sim.WithEmptyDatabase(func(url, dir string) error {
				r, err := sim.Run(t.Context(), sim.QuickSeed(m), played, models, url, dir)
				sim.RequireSound(t, r, err)
				return nil
			}))
			t.Log(slices.Sorted(maps.Keys(watcher.opened)))
		})
	}
}

// proposalWatcher opens the forms of one world before its models answer them.
type proposalWatcher struct {
	t        *testing.T
	lastForm string
	watched  map[*sim.Case]bool
	opened   map[string]bool // by kind and stage
}

func (p *proposalWatcher) watchModel(m sim.Model) sim.Model {
	drive, file := m.Drive, m.File
	if drive != nil {
		m.Drive = func(c *sim.Case) sim.Driver { return p.watchDriver(c, drive(c)) }
	}
	m.File = func(w *sim.World) {
		file(w)
		for _, c := range w.Cases { // some have a driver of their own
			c.Driver = p.watchDriver(c, c.Driver)
		}
	}
	return m
}

func (p *proposalWatcher) watchDriver(c *sim.Case, d sim.Driver) sim.Driver {
	answer := d.Answer
	if p.watched[c] || answer == nil {
		return d
	}

	p.watched[c] = true
	d.Answer = func(t *sim.Turn) {
		name := string(c.Case.Kind) + "." + t.Task.Stage
		if stage := c.Stage(t.Task.Stage); stage.EditsForm && !stage.Optional && !p.opened[name] {
			p.opened[name] = true
			for _, delay := range openingDelays {
				for _, f := range findRefusedProposals(c, t, delay) {
					p.t.Errorf("%s, opened after %s, shows a value of %s that it refuses: %s",
						name, delay, f.Field, f.Message)
				}
			}
		}
		if name == p.lastForm {
			panic(sim.Abort{})
		}
		answer(t)
	}
	return d
}

// findRefusedProposals opens the form of a task after a delay. It returns the findings that block a proposed value, or
// a stored day that the stage may change.
func findRefusedProposals(c *sim.Case, t *sim.Turn, delay time.Duration) []procedure.Finding {
	restore := c.W.SetClockAhead(delay)
	defer restore()

	stage, opened := c.Stage(t.Task.Stage), *t
	opened.Form = c.Form()
	if stage.Anew {
		maps.DeleteFunc(opened.Form, func(field string, _ any) bool { return slices.Contains(stage.Asks, field) })
	}

	var check hook.Check
	proposed := map[string]bool{}
	for range 4 { // a proposed value leads to further ones
		check = opened.Precheck()
		for _, field := range check.Outdated {
			delete(opened.Form, field)
		}
		for field, value := range check.Proposed {
			isFree := opened.Form[field] == nil || proposed[field]
			if isFree && !strings.Contains(field, ".") && c.Writable(t, field) {
				opened.Form[field], proposed[field] = value, true
			}
		}
	}

	return slicex.Filter(check.Findings, func(f procedure.Finding) bool {
		shown := singleValue(opened.Form[f.Field])
		_, err := calendar.ParseDate(shown)
		isStoredDay := err == nil && slices.Contains(slices.Concat(stage.Asks, stage.Writes), f.Field)
		isUntyped := shown != "" && (proposed[f.Field] || isStoredDay)
		return f.Level == procedure.Block && f.Code != "form.required" && isUntyped
	})
}

// singleValue returns a text or a number as a text. Proposed rows still have blanks, so it returns "" for them.
func singleValue(value any) string {
	switch value := value.(type) {
	case string:
		return value
	case float64:
		return strconv.FormatFloat(value, 'f', -1, 64)
	}
	return ""
}
