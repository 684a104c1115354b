package caserun

import (
	"cmp"
	"encoding/json"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// An official may enter a step late, and give the earlier day on which it really happened. The stages that follow at
// once on the same branch (lane) then start from that day. Waits, displays of notices and the deadlines of StartClock
// run from the present, unless the workflow passes them the real day: see real_days.go.

// proposeAnswer holds back a backdated answer that somebody else must confirm, and asks for that confirmation. The task
// stays open meanwhile.
func (c Case) proposeAnswer(t *task, cmd procedure.Command) {
	stage := t.round.stage
	fields := procedure.CorrectedFields{Fields: stage.Asks, Titles: []string{stage.Title + "的办理日期"}}
	p := &pendingCorrection{
		PendingCorrection: procedure.PendingCorrection{
			By:         cmd.Actor,
			Titles:     fields.Titles,
			Task:       t.id,
			HappenedOn: cmd.Happened.Day,
		},
		last: procedure.Command{
			Correction: &procedure.Correction{Confirmers: []procedure.Confirmer{*cmd.Confirmer}},
		},
	}

	cmd.Confirmer = nil
	p.answer = &cmd
	p.Seq = c.emit(c.ctx, procedure.CorrectionProposed, cmd.Actor, cmd.ID,
		procedure.Proposal{CorrectedFields: fields, Task: t.id, Happened: cmd.Happened, Minutes: cmd.Minutes})
	c.correction.pending = p
	c.runDetached(func(c Case) { c.settleCorrection(p) })
}

// copyBackfill sends the copy that tells the superior of the answer cmd, if it has one.
func (c Case) copyBackfill(cmd procedure.Command) {
	if sent := cmd.BackfillCopy; sent != nil && c.UsesNewPath(gate.BackfillIsCopied) {
		c.sendCopyTo(c.ctx, sent.To, sent.Why, procedure.SystemEngine, cmd.ID)
	}
}

// renewFacts replaces the facts of the answer that p holds back, if it has any. p may be nil.
func (p *pendingCorrection) renewFacts(facts json.RawMessage) {
	if p == nil || p.answer == nil || p.answer.Amended == nil {
		return
	}
	amended := *p.answer.Amended
	amended.Facts = facts
	p.answer.Amended = &amended
}

// applyConfirmedAnswer applies the answer that p has held back, or drops it if the case has changed so that it
// is no longer valid.
func (c Case) applyConfirmedAnswer(p *pendingCorrection) {
	err := c.checkCommand(*p.answer)
	if err == nil {
		err = c.actOnTask(*p.answer)
	}
	if err != nil {
		c.emit(c.ctx, procedure.CorrectionDropped, procedure.SystemEngine, "", procedure.Abandoned{
			Proposal: p.Seq,
			Task:     p.Task,
			Outdated: true,
		})
	}
}

// happened returns the earlier day on which the round's step was taken, or nil. An answer without one, as of an added
// signer, cancels it.
func (r *Round) happened() (h *procedure.Happened) {
	for _, t := range r.tasks {
		if t.state != taskDone || t.added == addedBefore {
			continue
		}
		if t.happened == nil {
			return nil
		}
		h = t.happened
	}
	return h
}

// followCorrectedDay moves the open periods that run from the wrong day of an answer.
func (c Case) followCorrectedDay(day procedure.CorrectedDay) {
	was, is := procedure.Happened{Day: day.Was}.Time(), procedure.Happened{Day: day.Is}.Time()
	if now := c.now(c.ctx); is.After(now) {
		is = now
	}
	for _, t := range c.liveTasks() {
		if clock := t.round.clock; clock != nil && !clock.fixed && clock.deadline.Anchor.Equal(was) &&
			day.Concerns(t.round.set) {
			c.Deadlines().RedateFrom(clock, "更正", is, clock.deadline.Rule)
		}
	}
}

// periodStart returns the moment from which the period of a stage that opens now runs. One that silence
// ends runs from now, unless it is asked with FromLastStep.
func (c Case) periodStart(stage procedure.Stage, ask askOptions) time.Time {
	endsBySilence := stage.HearsOthers() || stage.Silence != procedure.Duty
	if endsBySilence && !ask.fromStep {
		return c.now(c.ctx)
	}
	return c.Deadlines().MomentOf(c.lane.reached)
}

// dayReachedTogether returns the day of the last step of some lanes that have ended, or zero if none of them
// has an earlier day.
func dayReachedTogether(lanes []*Lane, today calendar.Date) (day calendar.Date) {
	hasEarlier := false
	for _, l := range lanes {
		hasEarlier = hasEarlier || !l.reached.IsZero()
		if own := cmp.Or(l.reached, l.endedOn); own.After(day) {
			day = own
		}
	}
	if !hasEarlier || !day.Before(today) {
		return calendar.Date{}
	}
	return day
}
