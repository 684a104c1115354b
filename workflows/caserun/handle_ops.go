package caserun

import (
	"cmp"
	"slices"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// This file applies the commands with which an operator unblocks a case.

// applyRepair applies an operator's escalation, extension or return of a task.
func (c Case) applyRepair(t *task, cmd procedure.Command) error {
	switch cmd.Action {
	case procedure.ActEscalate:
		to := cmd.Target
		if to == nil || !c.UsesNewPath(gate.ReportGoesToNamedSuperior) {
			t.round.superior = cmp.Or(t.round.superior, cmd.Target)
			to = c.superiorOf(t)
		}
		t.told = append(t.told, c.now(c.ctx))
		c.emit(c.ctx, procedure.TaskReminded, cmd.Actor, cmd.ID, procedure.Reminded{
			Task: t.id,
			Rung: procedure.RungEscalate,
			To:   to,
		})
	case procedure.ActExtend:
		return c.extendTask(t, cmd)
	case procedure.ActSendBack:
		cmd.Answer = procedure.Return
		t.owner = nil // so that it does not count as a helper's advice
		c.applyAnswer(t, cmd)
		c.cancelParallelRounds(t.round)
	}
	return nil
}

// republish records a notice as displayed again (补公示), from now on for cmd.Days days. The day of
// publication does not count.
func (c Case) republish(cmd procedure.Command) {
	now := c.now(c.ctx)
	c.emit(c.ctx, procedure.NoticePosted, cmd.Actor, cmd.ID, procedure.Posted{
		Notice: c.nextNoticeID(),
		Title:  cmd.Notice.Title,
		Text:   cmd.Notice.Text,
		Body:   cmd.Notice.Body,
		Signed: cmd.Notice.Signed,
		What:   cmd.Notice.What,
		Least:  cmd.Notice.Least,
		Basis:  cmd.Notice.Basis,
		From:   now,
		Until:  calendar.DateOf(now).AddDays(cmd.Days).String(),
	})
}

// cancelParallelRounds ends the rounds parallel to one that an operator has returned. The whole step is repeated, and
// must not wait for holders who may have caused the delay.
func (c Case) cancelParallelRounds(back *Round) {
	for _, o := range c.openTasksOn(back.lane.chainOwner()) {
		if o.round != back {
			o.round.off = true
			c.markBusy(o.round.lane)
		}
	}
}

// extendTask recomputes a task's clock with more days. It checks the command again, since the task may be
// answered meanwhile.
func (c Case) extendTask(t *task, cmd procedure.Command) error {
	clock := t.round.clock
	if err := c.checkFormerLimits(clock, cmd); err != nil {
		return err
	}

	rule := clock.deadline.Rule
	rule.Period.N += cmd.Days
	r := clock.reminds
	r.Reckon = &activities.DeadlineInput{Anchor: clock.deadline.Anchor, Rule: rule, Pauses: slices.Clone(clock.pauses)}
	p, err := c.runPlanActivity(c.ctx, r, clock.title+"：延期")
	if err != nil {
		return err
	}
	if err := c.checkCommand(cmd); err != nil {
		return err
	}
	if err := c.checkFormerLimits(clock, cmd); err != nil {
		return err
	}
	if c.passesLimit(t.round, *p.Deadline) {
		return c.extendBeyondLimit(clock, p, cmd)
	}

	clock.extended = true
	c.applyDeadline(clock, p, cmd.Actor, cmd.ID)

	// The round's alarms have changed, so its lane has to start a new wait.
	c.markBusy(t.round.lane)
	// If this deadline is a share of a longer period, extend that period too, so that the later stage keeps its days.
	if clock.partOf != nil && clock.partOf.limited == nil && !clock.partOf.IsPaused() {
		c.Deadlines().Extend(clock.partOf.name, calendar.Workdays(cmd.Days))
	}

	return nil
}

// checkFormerLimits refuses, on a replay, an extension of a default period that an earlier release has refused. Those
// releases extended every period once, by at most its length.
func (c Case) checkFormerLimits(clock *Clock, cmd procedure.Command) error {
	isBeyond := clock.extended || cmd.Days > clock.deadline.Rule.Period.N
	if !isBeyond || c.UsesNewPath(gate.DefaultPeriodIsFree.At(cmd.ID)) {
		return nil
	}
	return procedure.Errorf(procedure.Conflict, "extend.once", "「%s」不得再次延长。", clock.title)
}
