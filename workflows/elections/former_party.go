package elections

// hasFormerTie reports a tie in the facts of a Party election of an earlier release. Their Confirm includes the tied
// candidates, so a tie shows as more people than seats.
func (c partyCase) hasFormerTie() bool {
	return c.facts.Elected+c.facts.Confirm > c.facts.Seats
}
