package caserun

import (
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/rules"
	"gongzhi/workflows/gate"
)

// A correction that awaits its confirmation holds up some tasks of its case, and at least its end. This file gives the
// confirmation its deadline.

// dueOfConfirmation returns the options that give a confirmation of p its deadline. That is the earliest deadline
// among the tasks that wait for it. Without one, the confirmer has the default period. In both cases he is due before
// the day on which a held step should open.
func (c Case) dueOfConfirmation(p *pendingCorrection) []Option {
	held := c.findFirstHeldRound(p)
	if p.within == 0 || !c.UsesNewPath(gate.ConfirmationHasDeadline) {
		return c.dueWithHeldRound(p, held)
	}

	c.noteHeldWaits(p)
	if held != nil {
		isFirst := p.heldDay.IsZero() || !p.heldDay.Before(held.LastDay())
		if isFirst || held.stage.Silence != procedure.Duty {
			return c.dueWithHeldRound(p, held)
		}
	}

	last := c.DeadlineFrom(c.now(c.ctx), "确认更正", calendar.Period{N: p.within, Unit: calendar.Workday}).Day
	why := fmt.Sprintf("系统默认：办件须等待更正的确认，请在 %d 个工作日内确认", p.within)
	if !p.heldDay.IsZero() && p.heldDay.Before(last) {
		last = p.heldDay
		why = "系统默认：下一环节须等待更正的确认，请在该环节应当开始之前确认"
	}

	explained := Edited(func(s procedure.Stage) procedure.Stage {
		s.Basis = procedure.Basis{Text: why, Tag: rules.Default}
		return s
	})
	return []Option{explained, DueOn(c.LaterOfTodayAnd(last))}
}

// noteHeldWaits sets p.heldDay to the last day of the wait that ends first, if p holds what follows it. For example, a
// vote should open when the last day of its notice ends. The day stays after its wait has ended, for later confirmers.
func (c Case) noteHeldWaits(p *pendingCorrection) {
	for _, lane := range c.correction.waiting {
		if !p.Holds || lane.wait.Until == nil {
			continue
		}
		last := calendar.DateOf(voting.LastMoment(*lane.wait.Until))
		if p.heldDay.IsZero() || last.Before(p.heldDay) {
			p.heldDay = last
		}
	}
}

// findFirstHeldRound returns the round with the earliest deadline among those that wait for p, or nil.
func (c Case) findFirstHeldRound(p *pendingCorrection) (first *Round) {
	for _, t := range c.liveTasks() {
		r, clock := t.round, t.round.clock
		waits := (p.IsHolding(r.stage) || p.HasAnswerTo(t.id)) && !r.stage.MayBeOptional()
		hasDueDay := clock != nil && !clock.IsPaused() && !clock.deadline.Open
		if waits && hasDueDay && (first == nil || clock.deadline.Due.Before(first.clock.deadline.Due)) {
			first = r
		}
	}
	return first
}

// dueWithHeldRound returns the options that give the confirmation of p the deadline of a round that waits for it, which
// may be nil. If that round is late already, the confirmation is due at once. If p holds the case, the confirmation
// also takes over the Silence of that round's stage, unless the stage hears others.
func (c Case) dueWithHeldRound(p *pendingCorrection, held *Round) []Option {
	if held == nil || !c.UsesNewPath(gate.ConfirmationIsDueWithHeldTask) {
		return nil
	}

	endsBySilence := Edited(func(s procedure.Stage) procedure.Stage {
		if p.Holds && !held.stage.HearsOthers() {
			s.Silence = held.stage.Silence
		}
		return s
	})

	if held.isOverdue(c.now(c.ctx)) {
		return []Option{endsBySilence, c.Deadlines().DueSoon(held.LastDay())}
	}
	return []Option{endsBySilence, func(a *askOptions) { a.dueWith = new(held.clock.deadline) }}
}
