package project

import "slices"

// shownFields returns the fields that the task of each stage shows: see procedure.Intake.Shows.
func shownFields() map[string][]string {
	accepted := []string{"checked", "heard", "satisfied"}
	sums := []string{"fen", "first", "second", "rest", "spent"}
	return map[string][]string{
		Agreement.Name: {"call", "place", "fen"}, "first": {"first"}, "second": {"second"}, "rest": sums,
		Midterm.Name: {"from", "until", "mid", "first", "second"}, Opinion.Name: {"from", "until"}, Rework.Name: accepted,
		Termination.Name: sums, Settlement.Name: slices.Concat(accepted, sums), Refund.Name: sums, Closing.Name: sums,
	}
}
