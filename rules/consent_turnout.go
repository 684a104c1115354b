package rules

import "slices"

// HasEnoughTurnout reports whether so many take part that the vote could pass. That needs the quorum and, if consent is
// a share of the whole roll, at least as many participants as must agree. A vote without it is extended, if its notice
// allows that. uncounted is the weight of further voters who take part, and whose choices are not known yet.
func (r ConsentRule) HasEnoughTurnout(t Totals, uncounted Weight) (bool, error) {
	if err := r.checkTotals(t); err != nil {
		return false, err
	}

	participants := t.groups(r.Silent)[Participants].plus(uncounted)
	isOutOfReach := func(test ConsentTest) bool {
		return test.Whole == Everybody && !test.Ratio.OK(test.Measure.In(participants), test.Measure.In(t.All))
	}
	return !slices.ContainsFunc(r.Tests, isOutOfReach), nil
}

// MayLackTurnout reports whether an open vote may still close without enough turnout (see HasEnoughTurnout). Under
// SilentFollows it is always true, because turnout then depends on the majority, which must not be disclosed.
func (r ConsentRule) MayLackTurnout(t Totals) (bool, error) {
	enough, err := r.HasEnoughTurnout(t, Weight{})
	if err != nil {
		return false, err
	}
	return !enough || r.Silent == SilentFollows, nil
}
