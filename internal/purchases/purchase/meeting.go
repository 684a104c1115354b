package purchase

import "gongzhi/calendar"

// Meeting is the session in which the evaluation committee judges the offers, as its report records it.
type Meeting struct {
	Day     calendar.Date `json:"day,omitzero"`
	Talks   string        `json:"talks,omitempty"`   // what was clarified or negotiated
	Dissent string        `json:"dissent,omitempty"` // the opinion of members who disagree with the report
}

// checkMeetingDay blocks a day of the evaluation committee's meeting that is in the future or before offers closed.
func (ch *checker) checkMeetingDay() {
	switch day := ch.form.Meeting.Day; {
	case day.IsZero():
	case day.After(ch.Today):
		ch.Block("purchase.meeting_day", "meeting.day", "评审日期不得晚于今日")
	case day.Before(ch.form.Open):
		ch.Block("purchase.meeting_day", "meeting.day", "评审日期不得早于响应截止日期（%s）", ch.form.Open.Long())
	}
}

// usualMeetingDay returns the day of the opening, or of the last final prices. It is today at the latest.
func (ch *checker) usualMeetingDay() calendar.Date {
	day := calendar.Later(ch.form.Open, ch.form.FinalDay)
	if day.IsZero() || day.After(ch.Today) {
		return ch.Today
	}
	return day
}
