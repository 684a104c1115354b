package committee

import (
	"maps"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
)

// This file applies annulments, the decisions that declare an election wholly or partly void, when the current
// members of a committee are computed.

// changesWithRulings returns result, the change that case f made, followed by the changes of its annulments. It returns
// nil for a void by-election, and for a result that is not final, unless a partial annulment has confirmed the rest. It
// overwrites rulings.
func changesWithRulings(f procedure.Filed, result change, final bool, rulings elections.Rulings) []change {
	rulings = slices.DeleteFunc(rulings, func(r elections.Ruling) bool { return r.Scope == "" })
	isUnconfirmed := !final && len(rulings) == 0
	isFinalElection := final && f.Kind == election.Kind
	if result.apply == nil || isUnconfirmed || (rulings.Void() && !isFinalElection) {
		return nil
	}

	var before Committee
	changes := []change{{
		result.at,
		func(c *Committee) {
			before = c.clone()
			result.apply(c)
		},
	}}

	for _, r := range rulings {
		at := r.At
		if at.Before(result.at) { // the ballot was counted again since
			at = result.at
		}
		changes = append(changes, change{
			at,
			func(c *Committee) {
				if r.Scope == elections.Whole { // the outgoing committee stays until the repeated election
					*c = before
					return
				}
				c.removeMembers(r.Unseated...)
			},
		})
	}

	return changes
}

func (c Committee) clone() Committee {
	c.Members = slices.Clone(c.Members)
	c.Vetted = slices.Clone(c.Vetted)
	c.Deceased = slices.Clone(c.Deceased)
	c.Elected = maps.Clone(c.Elected)
	return c
}
