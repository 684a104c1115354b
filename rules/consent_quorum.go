package rules

// Quorate reports whether the rule's quorum is met; it is true if the rule has none.
func (r ConsentRule) Quorate(t Totals) (bool, error) {
	verdict, err := Judge(r, t)
	if err != nil {
		return false, err
	}
	return verdict.Outcome != Invalid, nil
}
