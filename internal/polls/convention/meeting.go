package convention

import (
	"cmp"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// calledField is the form's field for the day on which the meeting's notice was given.
const calledField = "called_on"

const codeShortNotice = "convention.short_notice"

// checkNoticePeriod compares the day of a meeting with that of its notice. published is the day on which the platform
// published the notice, or zero if it was only posted on paper. A meeting within the notice period is lawful in special
// circumstances (art. 26), so it only raises a doubt, which the street sees.
func checkNoticePeriod(f Form, published calendar.Date, noticeDays int) (out procedure.Findings) {
	const law = "城市居民委员会组织法（2025年修订）第二十六条"
	called := cmp.Or(f.Called, published)
	switch {
	case called.IsZero() && !f.Has(MeetingAwaitsNotice):
		out.Block("convention.called", calledField, "请填写会议通知的张贴日期")
	case called.IsZero() || f.Held.IsZero():
	case f.Held.Before(called):
		out.Block("convention.held", "held",
			"会议日期早于通知发出日期（%s）。请核对；通知此前已在社区张贴的，请在「会议通知发出日期」中填写张贴日期", called.Long())
	case f.Held.Before(called.AddDays(noticeDays)):
		out.Doubt(codeShortNotice, "held",
			"会议通知于%s发出，距会议召开不足 %d 日，仅限特殊情况（%s）", called.Long(), noticeDays, law)
	}
	return out
}

// proposeMeetingDays proposes the day on which the platform published the meeting's notice and, for the first meeting
// of a case, its planned day once that has come.
func proposeMeetingDays(f Form, s State, today calendar.Date) map[string]any {
	proposed := map[string]any{}
	if !s.Called.IsZero() {
		proposed[calledField] = s.Called.String()
	}

	_, hasMet := s.LastAnswer(Assembly.Name)
	if !hasMet && !f.MeetingDay.IsZero() && !f.MeetingDay.After(today) {
		proposed["held"] = f.MeetingDay.String()
	}
	return proposed
}
