package polls

import (
	"gongzhi/calendar"
	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
)

// This file has the steps of a convention's revision that only its earlier versions take.

// awaitMeetingNotice is callMeeting in a version whose meeting can be entered only after the period of its notice.
func (c conventionCase) awaitMeetingNotice() {
	c.displayNotice(convention.NoticeMeeting, convention.MeetingNotice, convention.Notice, calendar.Date{})
}

// reportAndAskStreet is askStreet in a version in which the committee sends the convention in a task of its own.
func (c conventionCase) reportAndAskStreet() procedure.Answer {
	c.Decide(convention.Report)
	return c.Decide(convention.Filing)
}
