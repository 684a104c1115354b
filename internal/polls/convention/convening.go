package convention

import (
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
)

// Convening is when and where the meeting is held, as its notice says. Every field is optional.
type Convening struct {
	MeetingDay   calendar.Date `json:"meeting_day,omitzero"`
	MeetingTime  string        `json:"meeting_time,omitempty"`
	MeetingPlace string        `json:"meeting_place,omitempty"`
	// NextMeetingDay is entered with a meeting that had no quorum. The time of day and the place stay.
	NextMeetingDay calendar.Date `json:"next_meeting_day,omitzero"`
}

// meetingRows returns the time and the place for a notice that is published on a day. A day that is not later belongs
// to an earlier meeting, and is never announced.
func (f Form) meetingRows(published calendar.Date) blocks.Body {
	days := []calendar.Date{f.MeetingDay}
	if !f.Valid() {
		days = append(days, f.NextMeetingDay)
	}

	const later = "另行通知"
	when := later
	for _, day := range days {
		if day.After(published) {
			when = strings.TrimSpace(day.Long() + " " + strings.TrimSpace(f.MeetingTime))
		}
	}

	where := strings.TrimSpace(f.MeetingPlace)
	if where == "" {
		where = later
	}
	return blocks.Join(blocks.Pair("会议时间", when), blocks.Pair("会议地点", where))
}

// checkConvening warns if the meeting notice that an answer to the stage publishes today would lack the time or the
// place, or call the meeting sooner than noticeDays from now.
func checkConvening(f Form, stage string, today calendar.Date, noticeDays int) (out procedure.Findings) {
	field, day := "meeting_day", f.MeetingDay
	isCalledAgain := stage == Assembly.Name && lacksQuorum(f.Meeting)
	isPast := !day.After(today) && day.After(f.Held) // an earlier day belongs to the meeting on an earlier draft
	switch {
	case isCalledAgain:
		field, day = "next_meeting_day", f.NextMeetingDay
	case stage != Draft.Name:
		return nil
	case isPast && !f.Has(MeetingAwaitsNotice):
		out.Warn("convention.meeting_day", field, "开会日期已到。选择「%s」的，系统不再通知开会，通知的张贴日期在下一步填写。", calledOnPaperLabel)
		return out
	case strings.TrimSpace(f.MeetingPlace) == "":
		out.Warn("convention.meeting_place", "meeting_place", "会议地点未填写，会议通知将注明「另行通知」。")
	}

	earliest := today.AddDays(noticeDays)
	switch {
	case !day.After(today):
		out.Warn("convention.meeting_day", field, "请填写今天之后的开会日期，否则会议通知将注明「另行通知」。")
	case day.Before(earliest):
		out.Warn("convention.meeting_day", field, "会议一般须提前 %d 日通知，即在%s或之后召开。确有特殊情况的，可按所填日期通知。",
			noticeDays, earliest.Long())
	}
	return out
}
