package electing

import "context"

// Choice is a person whom a form field offers.
type Choice struct {
	Name   string         `json:"name" doc:"as notices and count sheets write it: a namesake has the roll number added"`
	Values map[string]any `json:"values,omitempty" doc:"the person's row in the form, where there is one"`
}

// ChoiceLister is an Intake whose forms choose from lists that only the event log has, such as those who were vetted.
type ChoiceLister interface {
	// Choices returns those lists by the names that the form's layout uses.
	Choices(ctx context.Context, number string, form []byte) (map[string][]Choice, error)
}
