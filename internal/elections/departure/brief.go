package departure

import (
	"context"

	"gongzhi/internal/procedure/hook"
)

// groundFields are the fields that every task of a departure shows.
var groundFields = []string{"name", "cause", "day", "proof", "serving", "roll_note"}

// approvalFormFields are the fields that the approval form (审批表) prints.
var approvalFormFields = append([]string{"community"}, groundFields...)

// brief returns the result of the meeting that has considered a resignation.
func brief(_ context.Context, in hook.Briefing) (hook.Brief, error) {
	f, err := Parse(in.Form)
	if err != nil || in.Stage == Adopt.Name {
		return hook.Brief{}, err
	}
	return hook.MeetingBrief(f.Meeting, f.Held), nil
}
