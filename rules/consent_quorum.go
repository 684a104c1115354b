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

// Extendable reports whether a vote whose notice allows an extension may still get one. An extension is granted once, at the
// close, if the quorum is not met. Participation never falls, so a quorum that is met stays met. Only where silent votes follow
// the majority can it be lost again, and the current majority must not be disclosed.
func (r ConsentRule) Extendable(t Totals) (bool, error) {
	asks := slices.ContainsFunc(r.Tests, ConsentTest.Quorum)
	if !asks || r.Silent == SilentFollows {
		return asks, nil
	}
	quorate, err := r.Quorate(t)
	return !quorate, err
}
