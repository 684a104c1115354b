package elections

import (
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/blocks"
)

// Days are the days of voting that a form names.
type Days struct {
	Day  calendar.Date `json:"day"`
	Next calendar.Date `json:"next"` // the day of a further ballot
}

// DaysIn returns the days of one of the case's forms. An empty form stands for the filed one, whose days are known as
// far as the filing's facts have them.
func (s State) DaysIn(form json.RawMessage) (days Days) {
	if len(form) == 0 {
		form = s.Pinned.Facts
	}
	_ = json.Unmarshal(form, &days) // a day that cannot be read stays zero
	return days
}

// FormerDayRow returns a notice's row with the day that the last answer to a stage has moved; nil if it is unknown.
func (s State) FormerDayRow(stage string) blocks.Body {
	answer, _ := s.LastAnswer(stage)
	days := s.DaysIn(answer.Previous)
	former := calendar.Later(days.Day, days.Next)
	if former.IsZero() {
		return nil
	}
	return blocks.Pair("原定日期", former.Long())
}
