package sim

import (
	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// noticeDisplays holds that notices name a long enough display, and that the case waits for its end.
type noticeDisplays struct {
	c     *Case
	least map[string]int           // days, by the kind of notice
	until map[string]calendar.Date // of the last notice of each kind
}

func newNoticeDisplays(c *Case, least map[string]int) noticeDisplays {
	return noticeDisplays{c: c, least: least, until: map[string]calendar.Date{}}
}

// read takes up a notice, and returns its kind. It is empty for any other event, and for a notice that an operator displays again.
func (d noticeDisplays) read(e cases.EventView) (what string) {
	if e.Type != procedure.NoticePosted || !e.Actor.IsSystem() {
		return ""
	}
	var n struct {
		What  string
		Until calendar.Date
	}
	d.c.Decode(e.Data, &n)
	d.until[n.What] = n.Until
	posted := calendar.DateOf(e.At)
	if days := d.least[n.What]; days > 0 && n.Until.Before(posted.AddDays(days)) {
		d.c.Failf(string(d.c.Case.Kind)+".display."+n.What, "posted on %s until %s, which is less than %d days", posted, n.Until, days)
	}
	return n.What
}

// requireOver holds that a notice was posted, and that its last day had ended, when an event happened.
func (d noticeDisplays) requireOver(what string, e cases.EventView) {
	if until := d.until[what]; until.IsZero() || !calendar.DateOf(e.At).After(until) {
		d.c.Failf(string(d.c.Case.Kind)+".cut."+what, "event %d happens on %s, and the notice runs until %s", e.Seq, calendar.DateOf(e.At), until)
	}
}
