package rules

// Quorum compares the turnout on a count sheet with the share of the voters that must take part. The sheet may cover
// only some polling stations. required is false for a second ballot that is valid with any turnout.
func (e Election) Quorum(s CountSheet) (t ElectionTest, required bool) {
	return e.Mode.quorum().evaluate("", e.Rule.Basis.turnoutOf(s), e.Voters), !e.Second || e.Rule.SecondQuorum
}
