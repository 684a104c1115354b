package workflows

import (
	"strings"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// reviewAndHandOver has the street review the result, and reports whether the result was outdated when that task ended.
// The handover runs beside the review, because its period does not wait for it. Its tasks close if the result changes.
func (c electionCase) reviewAndHandOver() (answer procedure.Answer, isOutdated bool) {
	if c.matter.Has(election.HandoverAfterReview) || c.matter.Partial {
		answer = c.reviewResult()
		return answer, c.isResultOutdated()
	}
	isInDoubt := false
	review := func(k caserun.Case) {
		answer = c.onLane(k).reviewResult()
		isOutdated = c.isResultOutdated()
		isInDoubt = isOutdated || answer != procedure.Agree
		if !isInDoubt {
			keepResultOnEarlyEnd(k)
			return
		}
		c.WakeOpenRounds() // the street's answer returns when these tasks are closed
	}
	c.Together(append([]func(caserun.Case){review}, c.listHandoverWork(func() bool { return isInDoubt })...)...)
	return answer, isOutdated
}

// listHandoverWork returns the handover and the choice of group leaders and supervisors, as far as they are not done. Their periods run
// from the day of the last ballot, which has created the committee (art. 25). A task that opens after its period is due today,
// and names the day that has passed. The tasks close when moot is true.
func (c electionCase) listHandoverWork(moot func() bool) (work []func(caserun.Case)) {
	if c.IsOver() {
		return nil
	}
	created := c.Now()
	if !c.matter.Has(election.HandoverAfterReview) || c.UsesNewPath(gate.HandoverDueFromLastBallot) {
		created = c.ballots.opened[len(c.ballots.opened)-1].day.Start()
	}
	optionsOf := func(figure string, remarks ...string) []caserun.Option {
		period := calendar.Period{N: int(c.Filing().Figures[figure]), Unit: calendar.Day}
		last := c.DeadlineFrom(created, figure, period).Day
		if last.Before(c.Today()) {
			remarks = append(remarks, "规定的期限到"+last.Long()+"，已经过去，请今天补办")
		}
		return []caserun.Option{caserun.DueOn(c.LaterOfTodayAnd(last)), caserun.About(strings.Join(remarks, "；")), caserun.Until(moot),
			caserun.WithCloseReason("选举结果须重新确定，确定以后再办")}
	}
	var again []string
	if _, wasPublished := c.announced[election.Leaders.Name]; wasPublished {
		again = []string{"选举结果重新公布过，请核对监督委员会名单，再公布一次"}
	}
	handover, leaders := optionsOf("handover"), optionsOf("leaders", again...)
	if !c.poll.handedOver {
		work = append(work, func(k caserun.Case) {
			c.poll.handedOver = k.Decide(election.Handover, handover...) == procedure.Submit
		})
	}
	if !c.poll.leadersNamed {
		work = append(work, func(k caserun.Case) {
			c.poll.leadersNamed = k.Decide(election.Leaders, leaders...) == procedure.Submit
			if c.poll.leadersNamed {
				c.onLane(k).postNotices(election.Leaders.Name, procedure.Submit)
			}
		})
	}
	return work
}
