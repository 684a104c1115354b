package convention

import (
	"context"

	"gongzhi/procedure"
)

// shownFields returns the fields that the task of each stage shows: see procedure.Intake.Shows.
func shownFields() map[string][]string {
	return map[string][]string{
		Study.Name: {"why", "text"}, Draft.Name: {"why"}, Assembly.Name: {"body"}, Filing.Name: {"text"},
		"": {"title", "why", "text"},
	}
}

// brief returns the result of the meeting to the stages that follow it.
func brief(_ context.Context, in procedure.Briefing) (procedure.Brief, error) {
	f, err := Parse(in.Form)
	if err != nil || in.Stage == Study.Name || in.Stage == Assembly.Name {
		return procedure.Brief{}, err
	}
	return procedure.MeetingBrief(f.Meeting, f.Held), nil
}
