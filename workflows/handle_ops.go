package workflows

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/procedure"
)

// applyRepair applies an operator's escalation, extension or return of a task.
func (c Case) operate(t *task, cmd procedure.Command) error {
	switch cmd.Action {
	case procedure.ActEscalate:
		to := cmd.Target
		if to == nil || !c.since("a report goes to the superior that its command names") {
			t.round.superior = cmp.Or(t.round.superior, cmd.Target)
			to = c.superiorOf(t)
		}
		t.told = append(t.told, c.now(c.ctx))
		c.emit(c.ctx, procedure.TaskReminded, cmd.Actor, cmd.ID, procedure.Reminded{Task: t.id, Rung: procedure.RungEscalate, To: to})
	case procedure.ActExtend:
		return c.extend(t, cmd)
	case procedure.ActSendBack:
		cmd.Answer = procedure.Return
		t.owner = nil // so that it does not count as a helper's advice
		c.answer(t, cmd)
		c.callOff(t.round)
	}
	return nil
}

// applySuspension suspends a case or lifts the suspension. No law moves deadlines for this, so they stay. But no user could act
// meanwhile, so reminders and the moment from which silence counts are postponed by the time that their clock was suspended.
func (c Case) suspend(cmd procedure.Command) {
	now := c.now(c.ctx)
	kind, since := procedure.CaseSuspended, now
	if cmd.Action == procedure.ActContinue {
		kind, since = procedure.CaseContinued, *c.suspended
		c.suspended = nil
		for _, k := range c.clocks {
			k.postpone(now.Sub(later(since, k.deadline.Anchor)))
		}
	} else {
		c.suspended = &since
	}
	c.emit(c.ctx, kind, cmd.Actor, cmd.ID, procedure.Suspended{Since: since})
	for _, t := range c.open() {
		c.move(t.round.lane) // every round waits for something else now
	}
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// republish displays a notice again from now on. The day on which it is published does not count.
func (c Case) republish(cmd procedure.Command) {
	now := c.now(c.ctx)
	c.emit(c.ctx, procedure.NoticePosted, cmd.Actor, cmd.ID, procedure.Posted{Notice: fmt.Sprintf("%s.n%d", c.filing.Case, c.seq+1),
		Title: cmd.Notice.Title, Text: cmd.Notice.Text, Body: cmd.Notice.Body, Signed: cmd.Notice.Signed, What: cmd.Notice.What, Least: cmd.Notice.Least,
		Basis: cmd.Notice.Basis, From: now, Until: calendar.DateOf(now).AddDays(cmd.Days).String()})
}

// cancelParallelRounds ends the rounds parallel to one that an operator has returned. The whole step is repeated, and must not
// wait for holders who may have caused the delay.
func (c Case) callOff(back *round) {
	for _, o := range c.on(back.lane.line()) {
		if o.round != back {
			o.round.off = true
			c.move(o.round.lane)
		}
	}
}

// extendTask recomputes a task's clock with more days. It checks the command again, since the task may be answered meanwhile.
func (c Case) extend(t *task, cmd procedure.Command) error {
	k := t.round.clock
	rule := k.deadline.Rule
	rule.Period.N += cmd.Days
	r := k.reminds
	r.Reckon = &activities.DeadlineInput{Anchor: k.deadline.Anchor, Rule: rule, Pauses: slices.Clone(k.pauses)}
	p, err := c.planOn(c.ctx, r, k.title+"：延期")
	if err != nil {
		return err
	}
	if err := c.check(cmd); err != nil {
		return err
	}
	k.extended = true
	c.lengthen(k, p, cmd.Actor, cmd.ID)
	c.move(t.round.lane) // the round waits for other alarms now
	return nil
}
