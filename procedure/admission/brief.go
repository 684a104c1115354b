package admission

import (
	"context"

	"gongzhi/procedure"
)

// shownFields returns the fields that the task of each stage shows: see procedure.Intake.Shows.
func shownFields() map[string][]string {
	burden := []string{"content", "communities", "start", "end", "person_days", "fen", "payer", "demands", "systems"}
	weighed := append([]string{"legal", "need", "term", "not_negative", "reapplies", "new_facts"}, burden...)
	return map[string][]string{
		FormalReview.Name: weighed, JointReview.Name: weighed, Decision.Name: weighed,
		StreetHearing.Name: burden, CommunityHearing.Name: burden, Inquiry.Name: burden,
		Funding.Name:  {"communities", "fen", "payer"},
		Handover.Name: {"content", "start", "fen", "payer", "training", "contact", "person_days", "reports"},
		Progress.Name: {"content", "end", "person_days"},
	}
}

// warnedStages keeps the comparisons with the lists and with other applications from those who do not judge them: see
// procedure.Intake.WarnsOnly.
func warnedStages() map[string][]string {
	judges := []string{FormalReview.Name, JointReview.Name, Decision.Name}
	return map[string][]string{
		"admission.no_list": {FormalReview.Name},
		"admission.on_list": judges, "admission.near_negative": judges, "admission.other_communities": judges, "admission.other_days": judges,
		"admission.running": judges, "admission.rejected_alike": judges,
	}
}

// brief returns the condition on which the joint meeting has admitted the work, which binds every later task.
func brief(_ context.Context, in procedure.Briefing) (b procedure.Brief, err error) {
	var h procedure.History
	if err := h.Fold(in.Events, nil); err != nil {
		return b, err
	}
	decided := procedure.NoAnswer
	for _, exit := range h.Exits {
		if exit.Stage == Decision.Name {
			decided = exit.Answer
		}
	}
	if decided == procedure.AgreeIf && !h.IsUnfinished(Decision.Name) {
		b.Headline, b.Note = "联席会议定了准入条件", h.LastOpinion(Decision)
	}
	return b, nil
}
