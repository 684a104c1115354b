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

// GroundDeferred is the ground of the pause with which a meeting puts a case off (暂缓). Command.Happened has the
// meeting's day. It does not pause the EmergencyClock.
const GroundDeferred = "deferred"

// DescribeDeferral says which meeting has put a case off, for a pause on GroundDeferred.
func (p Clocked) DescribeDeferral() string {
	return WithoutWeekdays(p.DeferredOn.Long()) + "的会议决定暂缓，留待下次会议审定，「" + p.Title + "」暂停计时"
}
