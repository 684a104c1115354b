package departure

import (
	"context"

	"gongzhi/procedure"
)

// shownFields returns the fields that the task of each stage shows: see procedure.Intake.Shows.
func shownFields() map[string][]string {
	grounds := []string{"name", "cause", "day", "proof", "serving", "roll_note"}
	return map[string][]string{
		Adopt.Name:  grounds,
		Verify.Name: grounds,
		"change":    grounds,
		"":          append([]string{"community"}, grounds...),
	}
}

// brief returns the result of the meeting that has considered a resignation.
func brief(_ context.Context, in procedure.Briefing) (procedure.Brief, error) {
	f, err := Parse(in.Form)
	if err != nil || in.Stage == Adopt.Name {
		return procedure.Brief{}, err
	}
	return procedure.MeetingBrief(f.Meeting, f.Held), nil
}
