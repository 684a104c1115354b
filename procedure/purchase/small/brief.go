package small

// shownFields returns the fields that the task of each stage shows: see procedure.Intake.Shows.
func shownFields() map[string][]string {
	request := []string{"supplier", "amount", "budget_line", "from", "until", "need", "quotes", "why_chosen", "why_few", "assessment"}
	overrun := []string{"supplier", "amount", "final", "why_over", "why_unmet", "variance"}
	ordered := []string{"supplier", "amount", "from", "until", "need"}
	return map[string][]string{
		Review.Name: request, Approval.Name: request, Meeting.Name: request,
		Signing.Name: ordered, Performance.Name: ordered, Acceptance.Name: ordered,
		"overrun_review": overrun, "overrun_approval": overrun, "overrun_meeting": overrun,
		Payment.Name: {"supplier", "budget_line", "accepted_on", "final"},
	}
}
