package departure

import (
	"context"

	"gongzhi/internal/procedure"
)

// groundFields are the fields that every task of a departure shows.
var groundFields = []string{"name", "cause", "day", "proof", "serving", "roll_note"}

// approvalFormFields are the fields that the approval form (审批表) prints.
var approvalFormFields = append([]string{"community"}, groundFields...)

// brief returns the result of the meeting that has considered a resignation.
func brief(_ context.Context, in procedure.Briefing) (procedure.Brief, error) {
	f, err := Parse(in.Form)
	if err != nil || in.Stage == Adopt.Name {
		return procedure.Brief{}, err
	}
	return procedure.MeetingBrief(f.Meeting, f.Held), nil
}
