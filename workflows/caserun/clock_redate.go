package caserun

import (
	"slices"
	"time"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file gives a running clock a new deadline, which is called redating it.
//
// A case is one run of an official procedure, such as a purchase. A clock tracks one time limit of a case, such as "pay
// within 30 days of accepting the goods". Its anchor is the moment from which the period counts, and its rule says how
// long the period is. If a clerk corrects the day of the acceptance from 2 March to 4 March, the anchor changes, and
// the deadline must move from 1 April to 3 April.
//
// A deadline depends on the holiday calendar, which workflow code may not read. So a Temporal activity computes it.
// The parameter named reason is a few words, such as 更正 (correction), that label this activity in Temporal's history.

// RedateFrom counts the clock's period again, from anchor and by rule. Earlier pauses still count: 30 days from 4 March
// end on 3 April, or on 8 April if the clock was paused for five of them. A clock that has stopped keeps its deadline.
func (c Deadlines) RedateFrom(clock *Clock, reason string, anchor time.Time, rule calendar.Rule) {
	c.redateClock(clock, reason, clock.countedFrom(anchor, rule))
}

// SetDeadline gives the clock a deadline that the caller has already computed, and records the change in the case's
// event log. basis is the legal ground of the new deadline. For example, a vote that was to close on 10 March stays
// open until 17 March, on the ground that too few residents have voted.
//
// It moves neither tasks nor reminders, so use it only for a clock on which no task depends, such as a voting period.
func (c Deadlines) SetDeadline(clock *Clock, deadline calendar.Deadline, basis procedure.Basis) {
	formerDay := clock.deadline.Day.String()
	clock.deadline = deadline
	clock.basis = basis
	clock.version++ // counts the changes of the clock's dates

	c.emit(c.ctx, procedure.ClockRedated, procedure.SystemEngine, "", procedure.Clocked{
		Clock:    clock.name,
		Title:    clock.title,
		Basis:    clock.basis,
		Deadline: deadline,
		Was:      formerDay,
	})
}

// countedFrom returns the input from which the activity computes a deadline, such as "30 days from 4 March". It
// includes the pauses that the clock has had so far.
func (clock *Clock) countedFrom(anchor time.Time, rule calendar.Rule) activities.DeadlineInput {
	return activities.DeadlineInput{Anchor: anchor, Rule: rule, Pauses: slices.Clone(clock.pauses)}
}

// redateClock computes a deadline from input, and gives it to the clock and to the tasks that depend on the clock. If
// a payment's deadline moves to 3 April, so does the due day of the task to pay, and its reminders move with it.
func (c Case) redateClock(clock *Clock, reason string, input activities.DeadlineInput) {
	if plan, applies := c.planDeadline(clock, reason, input); applies {
		c.applyDeadline(clock, plan, procedure.SystemEngine, "")
	}
}

// planDeadline runs the activity that computes a deadline and its reminders from input. It does not change the clock.
//
// applies is false if the activity has failed, or if the result is no longer needed. The case goes on while the
// activity runs, so the payment may have been made meanwhile, which stops its clock, or the case may have ended.
func (c Case) planDeadline(
	clock *Clock, reason string, input activities.DeadlineInput,
) (plan activities.Plan, applies bool) {
	// The clock keeps, in its field reminds, the request from which the activity computes its reminders, such as
	// "remind two days ahead". A copy of that request gives the new deadline the same reminders. Its field Reckon says
	// which deadline to compute, such as "30 days from 4 March".
	request := clock.reminds
	request.Reckon = &input

	activityLabel := clock.title + "：" + reason
	plan, succeeded := c.resolvePlan(request, activityLabel) // runs the activity

	return plan, succeeded && !clock.stopped && !c.IsOver()
}
