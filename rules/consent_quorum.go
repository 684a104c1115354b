package rules

import "slices"

// Quorate reports whether the rule's quorum is met; it is true if the rule has none.
func (r ConsentRule) Quorate(t Totals) (bool, error) {
	verdict, err := Judge(r, t)
	if err != nil {
		return false, err
	}
	return verdict.Outcome != Invalid, nil
}

// Extendable reports whether a poll may still be extended for lack of a quorum: r has a quorum, and t does not meet
// it yet. Under SilentFollows it is true whenever r has a quorum, because a met quorum can be lost again when the
// majority changes, and the current majority must not be disclosed. The caller checks that the notice allows an
// extension, which is granted once.
//
// Deprecated: Use MayLackTurnout, which also covers the rules without a quorum.
func (r ConsentRule) Extendable(t Totals) (bool, error) {
	asks := slices.ContainsFunc(r.Tests, ConsentTest.Quorum)
	if !asks || r.Silent == SilentFollows {
		return asks, nil
	}
	quorate, err := r.Quorate(t)
	return !quorate, err
}
