package programme

// shownFields returns the fields that the task of each stage shows: see procedure.Intake.Shows.
func shownFields() map[string][]string {
	return map[string][]string{
		Again.Name:    {"parts", "communities", "day", "party_day"},
		Conclude.Name: {"parts", "communities"},
	}
}
