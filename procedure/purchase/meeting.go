package purchase

import "gongzhi/calendar"

// Meeting is the committee's session, as its report records it.
type Meeting struct {
	Day     calendar.Date `json:"day,omitzero"`
	Talks   string        `json:"talks,omitempty"`   // what was clarified or negotiated
	Dissent string        `json:"dissent,omitempty"` // of members who disagree with the report
}

// checkMeetingDay blocks a day of the evaluation committee's meeting that is in the future or before offers closed.
func (k *checker) checkMeetingDay() {
	switch day := k.form.Meeting.Day; {
	case day.IsZero():
	case day.After(k.Today):
		k.Block("purchase.meeting_day", "meeting.day", "评审日期不能晚于今天")
	case day.Before(k.form.Open):
		k.Block("purchase.meeting_day", "meeting.day", "评审日期不能早于响应截止的%s", k.form.Open.Long())
	}
}

// usualMeetingDay returns the day of the opening, or of the last final prices. It is today at the latest.
func (k *checker) usualMeetingDay() calendar.Date {
	day := calendar.Later(k.form.Open, k.form.FinalDay)
	if day.IsZero() || day.After(k.Today) {
		return k.Today
	}
	return day
}
