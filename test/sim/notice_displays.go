package sim

import (
	"regexp"
	"strconv"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
)

// noticeDisplays holds that notices name a long enough display, and that the case waits for its end.
type noticeDisplays struct {
	c     *Case
	least map[string]int           // days, by the kind of notice
	Until map[string]calendar.Date // the last day of the last notice of each kind
}

// NewNoticeDisplays begins to follow the notices of a case. least has the shortest lawful display of
// each kind, in days.
func NewNoticeDisplays(c *Case, least map[string]int) noticeDisplays {
	return noticeDisplays{c: c, least: least, Until: map[string]calendar.Date{}}
}

// Read takes up a notice, and returns its kind. It is empty for any other event, and for a notice that an
// operator displays again.
func (d noticeDisplays) Read(e cases.EventView) (what string) {
	if e.Type != procedure.NoticePosted || !e.Actor.IsSystem() {
		return ""
	}

	var n struct {
		What  string
		Until calendar.Date
	}
	d.c.Decode(e.Data, &n)
	d.Until[n.What] = n.Until

	posted := calendar.DateOf(e.At)
	if days := d.least[n.What]; days > 0 && n.Until.Before(posted.AddDays(days)) {
		d.c.Failf(string(d.c.Case.Kind)+".display."+n.What, "posted on %s until %s, which is less than %d days",
			posted, n.Until, days)
	}

	return n.What
}

// RequireOver holds that a notice was posted, and that its last day had ended, when an event happened.
func (d noticeDisplays) RequireOver(what string, e cases.EventView) {
	if until := d.Until[what]; until.IsZero() || !calendar.DateOf(e.At).After(until) {
		d.c.Failf(string(d.c.Case.Kind)+".cut."+what, "event %d happens on %s, and the notice runs until %s",
			e.Seq, calendar.DateOf(e.At), until)
	}
}

var longDate = regexp.MustCompile(`(\d{4})年(\d+)月(\d+)日`)

// DatesInNotice are the days that a text names, in their order.
func DatesInNotice(text string) (days []calendar.Date) {
	for _, m := range longDate.FindAllStringSubmatch(text, -1) {
		number := func(i int) int { n, _ := strconv.Atoi(m[i]); return n } // the pattern admits digits only
		days = append(days, calendar.Date{Year: number(1), Month: time.Month(number(2)), Day: number(3)})
	}
	return days
}
