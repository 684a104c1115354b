package election

// listOutdated returns the form fields that announce the day or hours of a vote but hold a time that has already
// passed.
func (ch *checker) listOutdated() []string {
	f := ch.form
	setsNextBallot := ch.stage == Arrange.Name || ch.stage == MoveNext.Name

	switch {
	case ch.stage == NewDay.Name && !f.Day.After(ch.today):
		return []string{"day"}
	case ch.stage == Arrange.Name && !f.Next.IsZero() && f.Next.Before(ch.today):
		return []string{"next"}
	case setsNextBallot && ch.areNextHoursOver():
		return []string{"hours"}
	}
	return nil
}
