package election

// listOutdated returns the fields that are to announce a ballot, and hold a time that has passed.
func (k *checker) listOutdated() []string {
	f := k.form
	setsNextBallot := k.stage == Arrange.Name || k.stage == MoveNext.Name

	switch {
	case k.stage == NewDay.Name && !f.Day.After(k.today):
		return []string{"day"}
	case k.stage == Arrange.Name && !f.Next.IsZero() && f.Next.Before(k.today):
		return []string{"next"}
	case setsNextBallot && k.areNextHoursOver():
		return []string{"hours"}
	}
	return nil
}
