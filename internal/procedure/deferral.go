package procedure

import (
	"slices"
	"time"

	"gongzhi/calendar"
)

// checkDeferral refuses to put a case off unless it waits for the meeting. A later meeting may put it off again.
func (d Snapshot) checkDeferral() *Error {
	awaitsMeeting := slices.ContainsFunc(d.Open, func(name string) bool {
		stage, _ := d.Procedure.Stage(name)
		return stage.Seat.Role == JointMeeting
	})
	if !awaitsMeeting {
		return Errorf(Conflict, "meeting.not_waiting", "本件当前不在审定环节，无法暂缓。")
	}
	return nil
}

// PausedFrom returns when the pause begins that is recorded at the moment at. A deferral begins on the day of its
// meeting, but not before the period, or before the end of an earlier pause.
func (p Clocked) PausedFrom(at time.Time) time.Time {
	if p.DeferredOn.IsZero() || !p.DeferredOn.Before(calendar.DateOf(at)) {
		return at
	}

	from := Happened{Day: p.DeferredOn}.Time()
	if from.Before(p.Deadline.Anchor) {
		from = p.Deadline.Anchor
	}
	for _, earlier := range p.Deadline.Pauses {
		if earlier.To != nil && from.Before(*earlier.To) {
			from = *earlier.To
		}
	}
	return from
}
