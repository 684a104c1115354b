package sim

import (
	"slices"

	"gongzhi/internal/cases"
)

// scenario is the rare but lawful events that one case has drawn. Each happens once, also in a calm world, so that branches late in a long
// procedure are reached. An event is an answer ("review/object") or a name that a model gives to something else.
type scenario map[string]bool

// drawScenario draws each event in so many of 100 cases.
func drawScenario(w *World, percent int, events ...string) scenario {
	s := scenario{}
	s.draw(w, percent, events...)
	return s
}

func (s scenario) draw(w *World, percent int, events ...string) {
	for _, event := range events {
		s[event] = w.Chance(percent)
	}
}

// take tells whether an event is still to happen, and uses it up.
func (s scenario) take(event string) bool {
	due := s[event]
	delete(s, event)
	return due
}

// steer chooses an answer that is offered and still to happen.
func (s scenario) steer(t *Turn) {
	if i := slices.IndexFunc(t.Offers, func(o cases.ActionView) bool { return o.Allowed && s.take(t.Task.Stage+"/"+string(o.Answer)) }); i >= 0 {
		t.Answer = t.Offers[i].Answer
	}
}
