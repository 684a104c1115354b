package checker

import (
	"math/big"
	"slices"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
)

// The checker explores a definition with sample forms. This file picks the samples for multiple-choice fields.

// sampleSelections returns values of a multiple-choice field, one for each possible combination of results of the
// conditions on it. Options that no condition distinguishes count once, as do those that only decide whether an
// irrelevant field is asked. With too many combinations it returns nil and uses up the budget of states, so that the
// definition is refused as too large.
func (e *explorer) sampleSelections(f flow.Field) (all []flow.Value) {
	tests := slicex.FlatMap(e.d.Lines(), func(l *flow.Line) []flow.Test { return flow.FlattenTests(e.d.TestsOf(*l)) })
	for _, o := range e.d.Form {
		tests = append(tests, flow.FlattenTests(o.BandTests())...)
		if e.isRelevant(o.Name) {
			tests = append(tests, o.When...)
		}
	}

	met := map[flow.Choice]*big.Int{} // a bit for each test that the option meets
	for _, c := range f.Choices {
		met[c] = new(big.Int)
		for i, t := range tests {
			met[c].SetBit(
				met[c],
				i,
				uint(
					slicex.CountTrue(
						t.Of == f.Name && flow.Values{f.ValueOfChoices([]flow.Choice{c})}.MeetsIgnoringNot(t),
					),
				),
			)
		}
	}

	type selection struct {
		chosen []flow.Choice
		met    *big.Int
	}

	// Breadth first, so each combination is found with the fewest options.
	found, seen := []selection{{met: new(big.Int)}}, map[string]bool{}
	for i := 0; i < len(found) && int64(len(found[i].chosen)) < f.Limit(); i++ {
		for _, c := range f.Choices {
			if both := new(big.Int).Or(found[i].met, met[c]); !seen[both.String()] {
				found = append(found, selection{append(slices.Clip(found[i].chosen), c), both})
				seen[both.String()] = true
			}
		}
		if len(found) > maxStates/20 {
			e.states += maxStates + 1
			return nil
		}
	}

	for _, s := range found[1:] {
		for _, c := range f.Choices { // up to the least number, with options that change no result
			if int64(len(s.chosen)) < f.Least && !slices.Contains(s.chosen, c) &&
				new(big.Int).Or(s.met, met[c]).Cmp(s.met) == 0 {
				s.chosen = append(slices.Clip(s.chosen), c)
			}
		}
		if int64(len(s.chosen)) >= f.Least {
			all = append(all, f.ValueOfChoices(s.chosen))
		}
	}

	return all
}
