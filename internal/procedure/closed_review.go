package procedure

import "slices"

// The office that prepares a meeting may close the departments' review, so that one silent department does not keep
// the case from the meeting. A hearing, in which those affected speak, cannot be closed.

// GroundMeetingHeld is the ground of an ActCloseReview that is sent because the meeting's result is being entered.
const GroundMeetingHeld = "meeting_held"

// Unanswered is the word for silence that has missed no deadline.
const Unanswered = "未反馈"

// IsCutOff reports whether the task was closed by ActCloseReview.
func (c DropCause) IsCutOff() bool { return c == DropCutOff || c == DropOvertaken }

// ClosableReview returns the stage that ActCloseReview ends: the one of a built-in procedure that only advises those
// who decide.
func (p Procedure) ClosableReview() (Stage, bool) {
	i := slices.IndexFunc(p.Stages, func(s Stage) bool { return s.Advises })
	if i < 0 || p.Definition != "" {
		return Stage{}, false
	}
	return p.Stages[i], true
}

// checkCloseReview refuses ActCloseReview unless the review is open, and waits for no correction.
func (d Snapshot) checkCloseReview() *Error {
	review, found := d.Procedure.ClosableReview()
	if !found || !slices.Contains(d.Open, review.Name) {
		return Errorf(Conflict, "review.not_open", "本件当前不在会审环节。听取街道和社区意见不能提前结束。")
	}
	return d.checkNotHeld(TaskSnapshot{Stage: review})
}
