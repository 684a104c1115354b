package revision

// shownFields returns the fields that the task of each stage shows: see procedure.Intake.Shows.
func shownFields() map[string][]string {
	return map[string][]string{Hearing.Name: {"why"}, Decision.Name: {"why"}} // the list's preview has the changes
}
