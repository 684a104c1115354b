package elections

import (
	"fmt"
	"strings"

	"gongzhi/calendar"
	"gongzhi/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// runBallots holds ballots from the n-th on, which is of that kind and on that day, until the street accepts a result for its
// records or a new election day is needed.
func (c electionCase) runBallots(n int, kind count.Kind, day calendar.Date) pollOutcome {
	for tied := kind == count.Tied; !c.IsOver(); n++ {
		var t procedure.Counted
		t, n, kind = c.holdBallot(n, kind, day)
		for !c.IsOver() && (t.Next == rules.NextCompleted || t.Next == rules.NextMayRest) {
			if c.vetWriteIns() || c.isResultOutdated() {
				t = c.reviseResult(day)
				continue
			}
			answer, isOutdated := c.reviewAndHandOver()
			if isOutdated {
				continue
			}
			if answer == election.Recount {
				t = c.recount(n, kind)
				continue
			}
			if answer != procedure.Object {
				return pollOutcome{result: t, ballot: n}
			}
			if c.Decide(election.Bar) == procedure.Submit {
				c.postNotices(election.Bar.Name, procedure.Submit)
				t = c.announceResult(c.computeResult(n, kind, day))
			}
		}
		switch {
		case t.State == rules.ElectionTooFew && kind != count.Second:
			return pollOutcome{result: t, ballot: n + 1}
		case t.Next == rules.NextAnew:
			kind = count.Again
			c.renominateAfterWithdrawals()
		case t.Next == rules.NextRevote:
			kind, tied = count.Tied, true
		default:
			kind, tied = count.Second, false
		}
		for inTime := false; !inTime && !c.IsOver() && !c.isResultOutdated(); {
			inTime = c.arrangeNextBallot(day, t.TooFewCandidates) && c.awaitNextBallot(tied)
		}
		if c.isResultOutdated() { // the same ballot is counted again
			n--
			continue
		}
		day = c.matter.Next
	}
	return pollOutcome{ballot: n}
}

// resumePoll is runBallots from the n-th ballot, the last that stands after a correction of count sheets.
func (c electionCase) resumePoll(n int) pollOutcome {
	last, b := c.ballots.opened[n-1], c.ballot
	b.counted, b.kind = n, last.kind
	if !last.counted {
		b.counted, b.kind = n-1, c.ballots.opened[n-2].kind
	}
	return c.runBallots(n, last.kind, last.day)
}

// reviewResult asks the street to accept the result for its records (备案), and returns the answer. The task names the doubts.
// Accepting a winner who is not on the roll, or a poll that closed too early, needs a reason.
func (c electionCase) reviewResult() procedure.Answer {
	var how []caserun.Option
	var doubts []string
	for _, n := range c.doubts.closedTooEarly {
		how = append(how, caserun.WithReason(procedure.Agree, "疑点已经查明，写明理由，予以备案"))
		doubts = append(doubts, fmt.Sprintf("第 %d 次投票还有人没有投票就登记了投票结束，请查明是否影响结果", n))
	}
	if n := c.doubts.unlistedWinners; n > 0 {
		how = append(how, caserun.WithReason(procedure.Agree, "经核实有被选举权，写明理由，予以备案"))
		doubts = append(doubts, fmt.Sprintf("当选的人里有 %d 人不在选民名单上（姓名见计票结果），请认定有没有被选举权", n))
	}
	if c.doubts.noMeeting {
		doubts = append(doubts, "候选人见面会没有登记，请核实是否召开")
	}
	return c.Decide(election.Review, append(how, caserun.About(strings.Join(doubts, "；")), caserun.Until(c.isResultOutdated))...)
}

// arrangeNextBallot has the next ballot's day set and published; it returns false if a withdrawal outdates the last result meanwhile.
// With tooFew (candidates) the task also offers further nominations. last, the previous ballot's day, serves only old
// histories.
func (c electionCase) arrangeNextBallot(last calendar.Date, tooFew bool) bool {
	if last != c.matter.Day && c.UsesNewPath(gate.NextBallotDueFromElectionDay) {
		last = c.matter.Day
	}
	how := []caserun.Option{caserun.DueOn(last.AddDays(int(c.Filing().Figures["second_ballot"]))), caserun.Until(c.isResultOutdated)}
	if !tooFew {
		how = append(how, caserun.WithoutAnswer(election.Nominate))
	}
	for c.Decide(election.Arrange, how...) == election.Nominate || c.takeTooFewCandidates() {
		c.renominate()
	}
	if c.isResultOutdated() {
		return false
	}
	c.postNotices(election.Arrange.Name, procedure.Submit)
	return true
}
