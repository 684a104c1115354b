package election

// listOutdated returns the fields that are to announce a ballot, and hold a time that has passed.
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
