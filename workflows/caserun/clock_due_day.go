package caserun

import (
	"slices"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// This file moves the due day of tasks that people already have, after the date on which it depends has changed. For
// example, a payment is due 30 days after the goods were accepted, and a clerk corrects the day of the acceptance.
//
// A stage is one step of a procedure, such as the payment. Each time that a case reaches a stage, it opens a round. A
// round has one task for each office or person who must answer, called the task's holder, and one clock with the
// round's deadline. That deadline applies to all its tasks, with one exception: a holder who could not have met it gets
// a later deadline of his own, as in allowTimeIfOverdue below.
//
// A due day is fixed if the workflow has named the day itself, such as 3 April. Pausing the case does not move such a
// day. The workflow names it in an Option, a function that changes one of the settings with which a round is opened.

// MoveDueDay gives the open round of a stage a new, fixed due day after a correction. due returns the options that name
// the day, such as those of DueAfter, which counts the stage's period from a given day. Counting may run a Temporal
// activity, so due is called only if a round is open.
//
// For example, the day of an acceptance is corrected from 2 March to 4 March. The task to pay within 30 days was due on
// 1 April, and is now due on 3 April. Nothing changes if the options name no day, or the day that the round has.
func (c Deadlines) MoveDueDay(stage procedure.Stage, due func() []Option) {
	round := c.findOpenRoundWithClock(stage)
	if round == nil {
		return
	}

	requested := readRequestedDay(due())
	wasOverdue := round.isOverdue(c.now(c.ctx))
	newDay := c.chooseDueDay(requested, wasOverdue)
	if newDay.IsZero() || newDay == round.clock.deadline.Day {
		return
	}

	// On names the due day outright, so no period is counted from Anchor. No reminder is set before that moment.
	round.clock.fixed = true
	c.redateClock(round.clock, "更正", activities.DeadlineInput{
		Anchor:    round.clock.deadline.Anchor,
		On:        newDay,
		OnWorkday: requested.avoidsDaysOff,
	})

	// The end of a period may lie in the past, so this move may have made a round overdue that was on time.
	isDueAtPeriodEnd := newDay == requested.periodEnd
	if isDueAtPeriodEnd && !wasOverdue {
		c.allowTimeIfOverdue(round)
	}
}

// findOpenRoundWithClock returns the first round of the stage that has a deadline and still waits for an answer. It
// returns nil if there is none, as for the stage of a payment that has already been made.
func (c Deadlines) findOpenRoundWithClock(stage procedure.Stage) *Round {
	for _, t := range c.liveTasks() {
		if t.round.stage.Name == stage.Name && t.round.clock != nil {
			return t.round
		}
	}
	return nil
}

// requestedDay is what a workflow's options say about the due day of a round.
type requestedDay struct {
	// day is the due day that the workflow asks for. It is zero if the options name none.
	day calendar.Date
	// periodEnd is the last day of the stage's period, such as 1 April for 30 days from 2 March. It is zero if the
	// workflow has named a day without counting a period.
	periodEnd calendar.Date
	// avoidsDaysOff moves a due day that is a day off, such as a Sunday, to the next working day.
	avoidsDaysOff bool
}

// readRequestedDay applies the options to empty settings, and returns those that concern the due day.
func readRequestedDay(options []Option) requestedDay {
	var settings askOptions
	for _, apply := range options {
		apply(&settings)
	}
	return requestedDay{day: settings.dueDay, periodEnd: settings.lastDay, avoidsDaysOff: settings.onWorkday}
}

// isPostponed reports whether the workflow asks for a later day than the end of the period. Some options never name a
// day in the past. On 10 April they ask for 10 April, although the period ended on 1 April.
func (r requestedDay) isPostponed() bool {
	return !r.periodEnd.IsZero() && r.periodEnd != r.day
}

// chooseDueDay returns the requested day, with one exception: a round that is overdue stays so if its corrected period
// is over too. Suppose that today is 10 April, a payment was due on 3 April, and its corrected period ended on 1 April.
// Postponing it to today would hide that it is late, so it becomes due on 1 April.
//
// Earlier releases did postpone it, and a case that they ran must get the same day when it is replayed. UsesNewPath is
// false for such a case, which therefore gets the requested day, and true for a case that gets here for the first time.
// That call is recorded in the workflow's history, so it must stay the last part of the condition.
func (c Deadlines) chooseDueDay(requested requestedDay, wasOverdue bool) calendar.Date {
	wouldHideDelay := requested.isPostponed() && wasOverdue
	if wouldHideDelay && c.UsesNewPath(gate.LateTaskStaysLate) {
		return requested.periodEnd
	}
	return requested.day
}

// allowTimeIfOverdue gives the holders of an overdue round a deadline of their own. On 10 April,
// a correction moves a payment from 15 April back to 1 April. The round is then late, and its deadline stays 1 April.
// But the office that pays could not know that, and so its own task is due on the next working day.
func (c Deadlines) allowTimeIfOverdue(round *Round) {
	for _, t := range round.tasks {
		// A task is unmanned if nobody can act on it, as when its post is vacant.
		canBeAnswered := t.state == taskOpen && !t.unmanned
		if canBeAnswered {
			// If the round is overdue and its stage needs an answer, this gives the task its own deadline.
			c.resumeTask(t)
		}
	}
}

// RedateFixedTasks moves every unanswered task that has a fixed due day to the day that due returns for the name of its
// stage. For example, an election is put off from 10 May to 17 May, and the open tasks move to their days in the new
// schedule. reason is a few words that label the change in Temporal's history.
//
// A task keeps its day if the new one has passed, or if due returns the zero date.
func (c Deadlines) RedateFixedTasks(reason string, due func(stage string) calendar.Date) {
	for _, t := range c.liveTasks() {
		clock := t.round.clock
		newDay := due(t.round.stage.Name)
		hasFixedDay := clock != nil && clock.fixed
		if !hasFixedDay {
			continue
		}

		isTodayOrLater := !newDay.Before(c.Today()) // false for the zero date
		if isTodayOrLater && newDay != clock.deadline.Day {
			// The new schedule replaces the old one, so the deadline and its reminders begin now.
			c.redateClock(clock, reason, activities.DeadlineInput{Anchor: c.now(c.ctx), On: newDay})
		}
	}
}

// RedateOnCorrection makes the fixed due days of a case follow one field of its form. After each correction of that
// field, it calls RedateFixedTasks with the day that due returns, which is the same for all stages.
//
// For example, a resignation must be dealt with in a set number of months. If its date is corrected from 2 March to
// 4 March, the task to deal with it moves from the 2nd to the 4th of its month.
func (c Deadlines) RedateOnCorrection(field string, due func(c Case) calendar.Date) {
	c.OnCorrection(func(c Case, correction procedure.Correction) {
		if !slices.Contains(correction.Fields, field) {
			return
		}

		newDay := due(c)
		c.Deadlines().RedateFixedTasks("更正", func(string) calendar.Date { return newDay })
	})
}
