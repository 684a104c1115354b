package flow

import (
	"slices"

	"gongzhi/internal/procedure"
)

// This file works out what silence at a stage will cause, so that a resident is told what the definition does.

// SilenceEffect lists what may happen when nobody answers a stage in time. More than one member is true if that depends
// on a value that is not known.
type SilenceEffect struct {
	Waits  bool // the stage stays open
	Ends   bool // the case ends without being completed
	GoesOn bool // the case comes to another stage, or is completed
}

// EffectOfSilence returns what may follow from silence at a stage. A condition on a name that known lacks may come out
// either way.
func (d *Definition) EffectOfSilence(stage string, known Values) SilenceEffect {
	own := d.Line(stage)
	if own == nil || own.Ask == nil || own.Ask.Silence == "" {
		return SilenceEffect{Waits: true}
	}

	isKnown := func(name string) bool { return known.index(name) >= 0 }
	decided := slices.DeleteFunc(slices.Clone(own.Ask.SilenceWhen), func(t Test) bool {
		return !known.determines(t, isKnown)
	})
	if !known.Hold(decided) || d.SilenceConsents(stage, known) != nil {
		return SilenceEffect{Waits: true}
	}

	g := newRoutes(d, own, known)
	g.isKnown = isKnown
	isStage := func(l *Line) bool { return l.Ask != nil }
	effect := SilenceEffect{Waits: len(decided) < len(own.Ask.SilenceWhen)}
	for _, l := range g.reachableAfter(Answer{Answer: procedure.Silent, Then: own.Ask.Silence}, isStage) {
		switch {
		case isStage(l) || IsApproval(l):
			effect.GoesOn = true
		case l.End != nil:
			effect.Ends = true
		}
	}

	return effect
}
