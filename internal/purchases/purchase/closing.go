package purchase

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/width"

	"gongzhi/calendar"
	"gongzhi/internal/purchases/planning"
)

// This file parses and checks the closing time, which is the deadline for suppliers to submit their offers.

// usualHour is the closing hour that is proposed, and that a new answer gets if it names none.
const usualHour = "09:30"

var typedHour = regexp.MustCompile(`^(\d{1,2})(?::(\d{2})|[点时](?:(\d{1,2})分?)?)$`)

// parseHour reads a time of day such as 9:30, 14：00 or 9点30, and returns it as 09:30.
func parseHour(typed string) (hour string, ok bool) {
	m := typedHour.FindStringSubmatch(strings.Join(strings.Fields(width.Narrow.String(typed)), ""))
	if m == nil {
		return "", false
	}
	h, _ := strconv.Atoi(m[1])
	minute, _ := strconv.Atoi(m[2] + m[3]) // empty: a full hour
	return fmt.Sprintf("%02d:%02d", h, minute), h < 24 && minute < 60
}

// atHour returns the time of day hour, such as "9:30", on day in Beijing time. An empty or unreadable hour gives the
// start of the day.
func atHour(day calendar.Date, hour string) time.Time {
	hour, _ = parseHour(hour)
	t, err := time.Parse("15:04", hour)
	if err != nil {
		return day.Start()
	}
	return day.Start().Add(time.Duration(t.Hour())*time.Hour + time.Duration(t.Minute())*time.Minute)
}

// ClosingText states a closing day and hour: 2026年10月12日（周一） 09:30.
func ClosingText(day calendar.Date, hour string) string {
	if hour, ok := parseHour(hour); ok {
		return day.Long() + " " + hour
	}
	return day.Long() + " 0 时"
}

// Closes returns the moment at which offers close and are opened.
func (f Form) Closes() time.Time { return atHour(f.Open, f.OpenAt) }

// ClosingText states when offers close.
func (f Form) ClosingText() string { return ClosingText(f.Open, f.OpenAt) }

// Closes returns the moment at which offers close and are opened.
func (f Facts) Closes() time.Time { return atHour(f.Open, f.OpenAt) }

// checkHour blocks an unreadable time of day and warns of one before 07:00. It reports whether the time can be read.
func (ch *checker) checkHour(field, typed string) bool {
	hour, ok := parseHour(typed)
	switch {
	case !ok:
		ch.Block("purchase.hour", field, "请按 24 小时制填写时间，如 09:30、14:00")
	case hour < "07:00":
		ch.Warn("purchase.hour", field, "%s 为凌晨时间。下午的时间请按 24 小时制填写，如 14:00", hour)
	}
	return ok
}

// checkClosingHour runs checkHour on the closing hour, and adds a hint if offers close on earliest, the first day
// that the law allows.
func (ch *checker) checkClosingHour(earliest calendar.Date) {
	f := ch.form
	if f.OpenAt != "" && ch.checkHour("open_at", f.OpenAt) && f.Open == earliest && f.isCompetitive() {
		ch.Fine("purchase.last_day", "open_at",
			"%s 截止，当日为法定期限的最后一日。期限是否须计算至当日 24 时尚不明确，建议顺延一天", f.ClosingText())
	}
}

// safeOpeningDay returns the first opening day after a notice on start about which checkClosingHour has no doubt; zero
// if there is no plan.
func (ch *checker) safeOpeningDay(start calendar.Date) calendar.Date {
	plan, _ := planning.MakePlan(ch.Calendar, planning.Draft{
		Channel: ch.form.Channel,
		Start:   start,
		Today:   ch.Today,
	}, ch.Pack)
	step, found := plan.Step(Open)
	if found && step.Day == step.Earliest && ch.form.isCompetitive() {
		step.Day, _ = ch.Calendar.AddWorkdays(step.Day, 1)
	}
	return step.Day
}

func (ch *checker) checkClosingNotEarlier() {
	f, was := ch.form, ch.Stored
	if _, ok := parseHour(f.OpenAt); f.Open.IsZero() || (f.OpenAt != "" && !ok) || !f.Closes().Before(was.Closes()) {
		return
	}
	field := "open"
	if f.Open == was.Open {
		field = "open_at"
	}
	ch.Block("purchase.closing_earlier", field, "已公告的截止时间为 %s，更正时仅可推迟，不得提前", was.ClosingText())
}
