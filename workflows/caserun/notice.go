package caserun

import (
	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file publishes a case's public notices, and waits while one must stay on display.

// Post publishes the notice under a new id, with the current case time as its publication time.
func (c Case) Post(notice procedure.Posted) { c.Deadlines().PostOn(calendar.Date{}, notice) }

// PostOn is Post for a notice that was announced elsewhere on an earlier day, and bears that day. Its event keeps the
// time of entry. The zero day is today.
func (c Deadlines) PostOn(day calendar.Date, notice procedure.Posted) {
	c.once(noticeKey(notice.What), func() {
		c.Corrections().StopCatchingUp()
		c.hasPosted = true
		notice.Notice, notice.From = c.nextNoticeID(), c.now(c.ctx)
		if !day.IsZero() {
			notice.From = c.MomentOf(day)
		}
		c.emit(c.ctx, procedure.NoticePosted, procedure.SystemEngine, "", notice)
	})
}

// Show publishes the notice, and records span as its minimum display period (公示). It does not wait for that period.
func (c Case) Show(notice procedure.Posted, span procedure.Span, basis procedure.Basis) {
	if c.IsOver() {
		return
	}
	least, err := span.Period(c.filing.Figures)
	c.Fail(err)
	notice.Least, notice.Basis = &least, basis.Under(c.filing.Sources, &span)
	c.Post(notice)
}

// AwaitDisplay starts a clock for a notice's display period (公示), and waits until its last day has ended. No
// pause moves that day.
func (c Case) AwaitDisplay(clock, title string, span procedure.Span, basis procedure.Basis) {
	c.AwaitClock(c.StartClock(clock, title, span, basis), Never)
}

// AwaitClock waits until the display clock runs out or changed is true, and then stops the clock. It does
// nothing if clock is nil.
func (c Case) AwaitClock(clock *Clock, changed func() bool) {
	if clock == nil {
		return
	}
	clock.Fix()
	c.Await(clock.waitForEnd(), changed)
	c.StopClock(clock)
}

// LastDay returns the last day of a span that begins now as YYYY-MM-DD, or "" if the case is over. title
// labels the activity.
func (c Case) LastDay(title string, span procedure.Span) string {
	if c.IsOver() {
		return ""
	}
	period, err := span.Period(c.filing.Figures)
	if err != nil {
		c.Fail(err)
		return ""
	}
	return c.DeadlineFrom(c.now(c.ctx), title, period).Day.String()
}

// CopyTo sends the case for information (抄送) to each holder of seat, with the note why. target is the unit of a
// seat at AtTarget.
func (c Case) CopyTo(why string, seat procedure.Seat, target string) {
	if c.IsOver() {
		return
	}
	for _, h := range c.Seats().Recipients(seat, target) {
		c.once("copy "+h.Unit+"/"+string(h.Role)+"/"+why, func() { c.CopyToHolder(h, why) })
	}
}

// CopyToHolder sends the case for information to one holder. Unlike CopyTo it does so in every pass of a section.
func (c Case) CopyToHolder(h procedure.Holder, why string) {
	c.sendCopyTo(c.ctx, h, why, procedure.SystemEngine, "")
}

// Recipients returns who gets a copy for a seat today: its holders, and the unit's head for a vacant post.
func (c Seats) Recipients(seat procedure.Seat, target string) []procedure.Holder {
	seat.OrHead = true
	p, _ := c.resolvePlan(activities.PlanRequest{Seat: seat, Target: target, People: true}, "抄送")
	return p.Holders
}

// Holders returns who holds a seat today. target is the unit of a seat at AtTarget.
func (c Seats) Holders(seat procedure.Seat, target string) []procedure.Holder {
	p, _ := c.resolvePlan(activities.PlanRequest{Seat: seat, Target: target, People: true}, "抄送")
	return p.Holders
}
