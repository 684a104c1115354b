package elections

import (
	"gongzhi/calendar"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file has the former steps with which a new residents' committee takes over. See former.go.

// handOverAfterReview runs the work of the new committee once the street has accepted the result. In the oldest cases
// its periods run from now.
func (c electionCase) handOverAfterReview() {
	if c.IsOver() {
		return
	}

	created := c.Now()
	if c.UsesNewPath(gate.HandoverDueFromLastBallot) {
		created = c.creationDay()
	}
	c.Together(c.listWorkSince(created, caserun.Never)...)
}

// listWorkAfterAppointment returns the work of listHandoverWork. Unless the chair's post already agrees with the
// result, the work follows a task in which the street has that post changed.
func (c electionCase) listWorkAfterAppointment(moot func() bool) []func(caserun.Case) {
	isAwaited := false
	isDone := c.handover.recorded && c.handover.leadersNamed
	if !isDone && !c.IsOver() {
		c.Read("核对主任岗位", countActivities.IsChairAwaited, &isAwaited, c.Filing().Case, c.facts.Community)
	}

	if !isAwaited {
		return c.listHandoverWork(moot)
	}
	created := c.creationDay()
	due := caserun.DueOn(c.LaterOfTodayAnd(c.lastDayFrom(created, "handover")))

	return []func(caserun.Case){
		func(lane caserun.Case) {
			answer := lane.Decide(election.Appointment, due, caserun.Until(moot),
				caserun.WithCloseReason(whyResultInDoubt))
			if answer != procedure.NoAnswer {
				// People may have done these steps while the post was being changed on the platform, so their answers
				// may be dated back to the day on which the committee came to exist.
				lane.Deadlines().ReachedOn(calendar.DateOf(created))
				lane.Together(c.onLane(lane).listHandoverWork(moot)...)
			}
		},
	}
}
