package ops

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
)

// CalendarDetector finds that this year's holidays are not loaded (缺少放假安排).
type CalendarDetector struct {
	Calendars Calendars
	Engine    func() time.Time // real time
}

// Kind returns NoCalendar.
func (CalendarDetector) Kind() Kind { return NoCalendar }

// Detect returns one finding while the current year has no table.
func (d CalendarDetector) Detect(ctx context.Context, now time.Time) ([]Finding, error) {
	year := DayForHolidays(now, d.Engine()).Year
	cal, err := d.Calendars.Calendar(ctx, "")
	if err != nil || cal.Loaded(year) {
		return nil, err
	}

	text := fmt.Sprintf("尚未载入 %d 年的放假安排。各期限均为暂定，未计入调休和补班，可能在假期内届满。", year)
	return []Finding{{
		Cause:       strconv.Itoa(year),
		Responsible: procedure.Admin.Title(),
		Since:       calendar.Date{Year: year, Month: time.January, Day: 1}.Start(),
		Sentence:    plainSentence(text+"请系统管理员在「工作日历」中载入。", wording.ToneRed),
		Facts:       map[string]string{FactRemedy: "系统管理员按国务院办公厅的通知载入放假安排"},
	}}, nil
}

// DayForHolidays returns the day that decides which years' holidays are asked for. It is the earlier of case time and
// real time, because a demo can run ahead into a year whose holidays are not published.
func DayForHolidays(caseTime, realTime time.Time) calendar.Date {
	if realTime.Before(caseTime) {
		return calendar.DateOf(realTime)
	}
	return calendar.DateOf(caseTime)
}
