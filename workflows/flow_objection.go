package workflows

import (
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// Objections to a notice on display. Only definitions of format 2 take them, so no earlier history meets this code.

// displayForObjections displays a notice and takes objections until its period ends. It returns Opposed if an objection is still
// unanswered then, or a correction has interrupted their investigation, and otherwise Unopposed.
func (c flowCase) displayForObjections(name string, notice procedure.Posted, n flow.Notice) procedure.Answer {
	span := c.registerSpan(*n.For)
	notice.Until = c.lastDay(notice.Title, span)
	notice.Objections = notice.Until
	if c.isOver() {
		return flow.Unopposed
	}
	c.objections.Notice = c.nextNoticeID() // the id that Post gives it
	c.objections.Until = c.parseDate(flow.Value{Is: notice.Until}).End()
	c.Show(notice, span, n.Basis)
	c.awaitDisplay(c.Start("display:"+name, notice.Title, span, n.Basis), c.isLaneCancelled)
	c.objections.Notice = ""
	if len(c.objections.Unanswered) > 0 || c.objections.Undecided {
		c.objections.Undecided = false
		return flow.Opposed
	}
	return flow.Unopposed
}

// keepObjectionsUndecided notes if the objections to one of the displays that a correction repeats are being investigated. That stage
// then follows the new display too, even if every objection has its reply.
func (c flowCase) keepObjectionsUndecided(displays []string) {
	for _, name := range displays {
		stage := c.flow.Line(name).Show.Objections
		isInvestigating := func(f *frame) bool { return f.round != nil && f.round.stage.Name == stage }
		if slices.ContainsFunc(c.frames.active, isInvestigating) {
			c.objections.Undecided = true
		}
	}
}

func (c Case) recordNoticeObjection(cmd procedure.Command) {
	o := &c.objections
	o.Raised++
	o.Unanswered = append(o.Unanswered, o.Raised)
	c.emit(c.ctx, procedure.ObjectionRaised, cmd.Actor, cmd.ID, procedure.Objected{No: o.Raised, Notice: o.Notice})
}

func (c Case) recordObjectionReply(cmd procedure.Command) {
	o := &c.objections
	o.Unanswered = slices.DeleteFunc(o.Unanswered, func(no int) bool { return slices.Contains(cmd.Objections, no) })
	c.emit(c.ctx, procedure.ObjectionAnswered, cmd.Actor, cmd.ID, procedure.Replied{Nos: cmd.Objections, Upheld: cmd.Answer == procedure.ObjectionUpheld})
}
