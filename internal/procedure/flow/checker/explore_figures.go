package checker

import (
	"slices"

	"gongzhi/internal/procedure/flow"
)

// isShareOfFigure reports whether a test of a share compares a vote's figure with a figure that contains it, such as
// the ballots cast with all voters.
func isShareOfFigure(d *flow.Definition, t flow.Test) bool {
	for f := d.FindFigure(t.Of); f != nil; f = d.FindFigure(f.Within) {
		if f.Within != "" && f.Within == t.Share.Of {
			return true
		}
	}
	return false
}

// sampleFigures returns one sample of the figures of l's vote or election for each outcome of the tests on them, or one
// empty sample if l has no figures. The rule of the vote is unknown here, so any figures may come with either answer.
func (e *explorer) sampleFigures(l flow.Line) []flow.Values {
	fields := l.FigureFields()
	if len(fields) == 0 {
		return []flow.Values{nil}
	}

	key := "figures of " + l.Name
	if e.formCache[key] == nil {
		own := newExplorer(&checker{d: &flow.Definition{Form: fields}})
		own.conditions = slices.DeleteFunc(slices.Clone(e.conditions), func(t flow.Test) bool {
			return own.d.Field(t.Of) == nil
		})
		own.tested, own.groups = flow.NamesIn(own.conditions...), groupFields(own.d, own.conditions)
		e.formCache[key] = own.sampleForms(nil, "")
		e.states += own.states
	}

	return e.formCache[key]
}
