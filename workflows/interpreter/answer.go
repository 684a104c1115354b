package interpreter

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
	"gongzhi/workflows/caserun"
)

// This file applies the side effects of an official's answer, such as revising the form or joining the case to another.
// Answers that revise or join exist only since format 2 of definitions, so no older workflow history replays this code.

// applyAnswerEffects applies what an answer does besides moving the case on. A payment makes the case irrevocable. A
// revision recomputes the clocks and releases the joined cases. A join (并案) blocks in AwaitLead. filled says that a
// form came with the answer, and before is the form as the stage saw it.
func (c flowCase) applyAnswerEffects(s *flow.Stage, r *caserun.Round, filled bool, before flow.Values) {
	a := s.Answer(r.Answer())
	if a != nil && a.Pays {
		c.MakeIrrevocable()
	}

	switch {
	case !filled:
	case len(s.Updates) > 0:
		c.followUpdate(before)
	case a == nil || len(a.Revises) == 0:
		c.moveClockStarts(before, c.facts.Values)
	}

	switch {
	case a == nil || c.IsOver():
	case len(a.Revises) > 0:
		c.recomputeClocks(before, before.With(c.facts.Values...))
		// their subject may differ now, and a complaint must stay hidden from them
		c.NotifyFollowers(procedure.JoinReleased)
	case a.Joins && r.JoinedCase() != "":
		c.AwaitLead(r.JoinedCase(), slicex.Map(c.flow.Clocks, func(clock flow.Clock) string { return clock.Name }))
	}
}

// recomputeClocks gives each running clock the period and the latest day of the revised form, counted from its start.
func (c flowCase) recomputeClocks(before, after flow.Values) {
	c.moveClockStarts(before, after)
	for _, def := range c.flow.Clocks {
		clock, period := c.RunningClock(def.Name), after.Period(def.Within).Length()
		until := after.Get(def.Until)
		if clock == nil || (period == before.Period(def.Within).Length() && until.Is == before.Get(def.Until).Is) {
			continue
		}
		c.Deadlines().RedateFrom(clock, "更正", clock.Started(), calendar.Within(period))
		c.limitClock(clock, until)
	}
}

// moveClockStarts makes each running clock whose `from` date has been entered or changed count from that day. It
// keeps its length.
func (c flowCase) moveClockStarts(before, after flow.Values) {
	for _, def := range c.flow.Clocks {
		clock, from := c.RunningClock(def.Name), after.Get(def.From)
		if clock == nil || from.Is == "" || from.Is == before.Get(def.From).Is {
			continue
		}
		c.MoveStart(clock, c.parseDate(from).Start())
	}
}
