package caserun

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Residents can object to a public notice while it is on display, and an official replies. This exists only since
// format 2 of definitions, so no older workflow history replays this code.

// DisplayForObjections displays a notice and takes objections until its period ends or interrupted is true. clock names
// that period. It reports whether an objection is still unanswered then, or was kept undecided.
func (c Control) DisplayForObjections(notice procedure.Posted, clock string, span procedure.Span, basis procedure.Basis,
	interrupted func() bool) (opposed bool) {
	notice.Until = c.LastDay(notice.Title, span)
	notice.Objections = notice.Until
	if c.IsOver() {
		return false
	}

	last, err := calendar.ParseDate(notice.Until)
	c.Fail(err)
	c.objections.Notice = c.nextNoticeID() // the id that Post gives it
	c.objections.Until = last.End()
	c.Show(notice, span, basis)
	c.AwaitClock(c.StartClock(clock, notice.Title, span, basis), interrupted)
	c.objections.Notice = ""
	opposed = len(c.objections.Unanswered) > 0 || c.objections.Undecided
	c.objections.Undecided = false
	return opposed
}

// KeepObjectionsUndecided makes the next display count as opposed, even if every objection has its reply.
func (c Control) KeepObjectionsUndecided() { c.objections.Undecided = true }

func (c Case) recordNoticeObjection(cmd procedure.Command) {
	o := &c.objections
	o.Raised++
	o.Unanswered = append(o.Unanswered, o.Raised)
	c.emit(c.ctx, procedure.ObjectionRaised, cmd.Actor, cmd.ID, procedure.Objected{No: o.Raised, Notice: o.Notice})
}

func (c Case) recordObjectionReply(cmd procedure.Command) {
	o := &c.objections
	o.Unanswered = slices.DeleteFunc(o.Unanswered, func(no int) bool { return slices.Contains(cmd.Objections, no) })
	c.emit(c.ctx, procedure.ObjectionAnswered, cmd.Actor, cmd.ID, procedure.Replied{
		Nos:    cmd.Objections,
		Upheld: cmd.Answer == procedure.ObjectionUpheld,
	})
}
