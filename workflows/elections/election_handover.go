package elections

import (
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// After the count, the street (the subdistrict office) reviews the result, and the outgoing committee hands over to the
// new one. This file runs the two. The elected chair of the committee (主任) holds the post that the platform calls
// the community's director.

// reviewAndHandOver has the street review the result, and reports whether the result was outdated when that task ended.
// The handover runs beside the review, because its period does not wait for it. Its tasks close if the result changes.
// A by-election has no handover.
func (c electionCase) reviewAndHandOver() (answer procedure.Answer, isOutdated bool) {
	isByElection := c.facts.Partial
	if isByElection || c.facts.Has(election.HandoverAfterReview) {
		answer = c.reviewResult()
		return answer, c.isResultOutdated()
	}

	isInDoubt := false
	review := func(lane caserun.Case) {
		answer = c.onLane(lane).reviewResult()
		isOutdated = c.isResultOutdated()
		isInDoubt = isOutdated || answer != procedure.Agree
		if !isInDoubt {
			keepResultOnEarlyEnd(lane) // from now on, an early end publishes no notice that the election has ended
			return
		}

		// The doubt closes the handover's tasks. The reviewer's request returns only when they are closed.
		c.ReplyAfterRoundsClose()
	}

	listWork := c.listHandoverWork
	if c.facts.WaitsForChair() {
		listWork = c.listWorkAfterAppointment
	}
	c.Together(append([]func(caserun.Case){review}, listWork(func() bool { return isInDoubt })...)...)
	return answer, isOutdated
}

// whyResultInDoubt is the reason with which the tasks that follow a result are closed when it may change.
const whyResultInDoubt = "选举结果须重新确定，待确定后办理"

// lastBallotDay returns the start of the day of the last ballot.
func (c electionCase) lastBallotDay() time.Time {
	return c.ballots.opened[len(c.ballots.opened)-1].day.Start()
}

// creationDay returns the start of the day on which the new committee came to exist: the last on which a station voted.
func (c electionCase) creationDay() time.Time {
	last := c.lastVotingDay().Start()
	if last.After(c.lastBallotDay()) && c.UsesNewPath(gate.HandoverDueFromLastStation) {
		return last
	}
	return c.lastBallotDay()
}

// lastDayFrom returns the last day of a period that has as many days as a figure of the rule pack says.
func (c electionCase) lastDayFrom(start time.Time, figure string) calendar.Date {
	period := calendar.Period{N: int(c.Filing().Figures[figure]), Unit: calendar.Day}
	return c.DeadlineFrom(start, figure, period).Day
}

// listHandoverWork is listWorkSince for periods that run from creationDay (art. 25).
func (c electionCase) listHandoverWork(moot func() bool) []func(caserun.Case) {
	if c.IsOver() {
		return nil
	}
	return c.listWorkSince(c.creationDay(), moot)
}

// listWorkSince returns a function for each of two steps that is not done yet: the handover, and the choice of group
// leaders and supervisors. Their periods run from created. A task that opens after its period names the day that has
// passed. The tasks close when moot is true.
func (c electionCase) listWorkSince(created time.Time, moot func() bool) (work []func(caserun.Case)) {
	optionsOf := func(figure string, remarks ...string) []caserun.Option {
		last := c.lastDayFrom(created, figure)
		if last.Before(c.Today()) {
			remarks = append(remarks, "规定的期限截至"+last.Long()+"，现已超过，请于今日补办")
		}
		return []caserun.Option{
			c.Deadlines().DueBy(last),
			caserun.About(strings.Join(remarks, "；")),
			caserun.Until(moot),
			caserun.WithCloseReason(whyResultInDoubt),
		}
	}

	var again []string
	if _, wasPublished := c.announced[election.Leaders.Name]; wasPublished {
		again = []string{"选举结果已重新公布，请核对监督委员会名单后再次公布"}
	}

	handover, leaders := optionsOf("handover"), optionsOf("leaders", again...)
	if !c.handover.recorded {
		work = append(work, func(lane caserun.Case) {
			c.handover.recorded = lane.Decide(election.Handover, handover...) == procedure.Submit
		})
	}

	if !c.handover.leadersNamed {
		work = append(work, func(lane caserun.Case) {
			c.handover.leadersNamed = lane.Decide(election.Leaders, leaders...) == procedure.Submit
			if c.handover.leadersNamed {
				c.onLane(lane).postNotices(election.Leaders.Name, procedure.Submit)
			}
		})
	}

	return work
}
