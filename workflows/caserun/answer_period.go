package caserun

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Some periods only have to pass, but officials may answer during them, as in the period for objecting to a refusal.
// They cannot answer while the case is suspended, so such a period then keeps its days.

// AwaitAnswerPeriod is AwaitClock for such a period. The stage in which they answer names the clock in OptionalDuring.
func (c Deadlines) AwaitAnswerPeriod(clock *Clock, changed func() bool) {
	c.answerPeriod = clock
	for isRunning := true; isRunning; {
		due := clock.deadline.Due
		hasMoved := func() bool { return !clock.deadline.Due.Equal(due) }
		clock.Fix()
		c.Await(clock.waitForEnd(), func() bool { return changed() || hasMoved() })
		c.WaitUntil(nil, clock.title, func() bool { return changed() || c.suspended == nil })
		isRunning = hasMoved() && !changed() && !c.IsOver()
	}

	c.answerPeriod = nil
	c.StopClock(clock)
}

// waitForEnd returns the wait for the end of the clock's period.
func (clock *Clock) waitForEnd() procedure.Waiting {
	return procedure.Waiting{
		What:         clock.name,
		For:          clock.title + "届满",
		AwaitedParty: procedure.Time,
		Outside:      true,
		Until:        &clock.deadline.Due,
		Basis:        clock.basis,
	}
}

// restoreAnswerPeriod gives the period of AwaitAnswerPeriod the days that it had left at the moment since. The workflow
// then asks again, with the new day.
func (c Case) restoreAnswerPeriod(since time.Time, cause redating) {
	clock := c.answerPeriod
	if clock == nil {
		return
	}

	was := clock.deadline.Due
	c.restoreDays(clock, calendar.Workday, since, cause)
	for _, t := range c.liveTasks() {
		if t.round.stage.OptionalDuring == clock.name && clock.deadline.Due.After(was) {
			t.round.overtaken = clock.title + "已顺延，另发待办"
		}
	}
}
