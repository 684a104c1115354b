package sim

import (
	"slices"

	"gongzhi/internal/cases"
)

// Scenario is the rare but lawful events that one case has drawn. Each happens once, also in a calm world, so that
// branches late in a long procedure are reached. An event is an answer ("review/object") or a name that a model gives
// to something else.
type Scenario map[string]bool

// DrawScenario draws each event in so many of 100 cases.
func DrawScenario(w *World, percent int, events ...string) Scenario {
	s := Scenario{}
	s.Draw(w, percent, events...)
	return s
}

// Draw adds each event to the scenario in so many of 100 cases.
func (s Scenario) Draw(w *World, percent int, events ...string) {
	for _, event := range events {
		s[event] = w.Chance(percent)
	}
}

// Take tells whether an event is still to happen, and uses it up.
func (s Scenario) Take(event string) bool {
	due := s[event]
	delete(s, event)
	return due
}

// Steer chooses an answer that is offered and still to happen.
func (s Scenario) Steer(t *Turn) {
	i := slices.IndexFunc(t.Offers, func(o cases.ActionView) bool {
		return o.Allowed && s.Take(t.Task.Stage+"/"+string(o.Answer))
	})
	if i >= 0 {
		t.Answer = t.Offers[i].Answer
	}
}
