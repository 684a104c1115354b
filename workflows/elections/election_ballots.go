package elections

import (
	"fmt"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// An election may need several rounds of voting, each called a ballot, as after a tie or when seats stay open. This
// file repeats them until the street (the subdistrict office) accepts a result.

// runBallots holds ballots from the n-th on, which is of that kind and on that day, until the street accepts a result
// for its records or a new election day is needed.
func (c electionCase) runBallots(n int, kind count.Kind, day calendar.Date) pollOutcome {
	tied := kind == count.Tied
	for !c.IsOver() {
		var counted procedure.Counted
		counted, n, kind = c.holdBallot(n, kind, day)
		result, accepted := c.submitResult(counted, n, kind, day)
		switch {
		case accepted:
			return pollOutcome{result: result, ballot: n}
		case result.State == rules.ElectionTooFew && kind != count.Second:
			return pollOutcome{result: result, ballot: n + 1}
		case result.Next == rules.NextAnew:
			kind = count.Again
			c.renominateAfterWithdrawals()
		case result.Next == rules.NextRevote:
			kind, tied = count.Tied, true
		default:
			kind, tied = count.Second, false
		}

		c.prepareNextBallot(day, result.TooFewCandidates, tied)
		if c.isResultOutdated() {
			continue // the same ballot is counted again
		}
		n++
		day = c.facts.Next
	}
	return pollOutcome{ballot: n}
}

// submitResult has the street review the result of the n-th ballot, if that needs no further ballot. It returns the
// result after all recounts and revisions, and whether the review has accepted it.
func (c electionCase) submitResult(
	result procedure.Counted, n int, kind count.Kind, day calendar.Date,
) (procedure.Counted, bool) {
	for !c.IsOver() && (result.Next == rules.NextCompleted || result.Next == rules.NextMayRest) {
		if c.vetWriteIns() || c.isResultOutdated() {
			result = c.reviseResult(day)
			continue
		}

		answer, isOutdated := c.reviewAndHandOver()
		if isOutdated {
			continue
		}

		switch answer {
		case election.Recount:
			result = c.recount(n, kind)
		case procedure.Object:
			if c.Decide(election.Bar) == procedure.Submit {
				c.postNotices(election.Bar.Name, procedure.Submit)
				result = c.announceResult(c.computeResult(n, kind, day), calendar.Date{})
			}
		default:
			return result, true
		}
	}
	return result, false
}

// prepareNextBallot has the next ballot's day set and waits for it. A missed day is set anew. It returns early if a
// withdrawal outdates the last result.
func (c electionCase) prepareNextBallot(last calendar.Date, tooFewCandidates, tied bool) {
	for !c.IsOver() && !c.isResultOutdated() {
		if c.arrangeNextBallot(last, tooFewCandidates) && c.awaitNextBallot(tied) {
			return
		}
	}
}

// resumePoll continues runBallots at the n-th ballot, which is the last one that remains valid after count sheets have
// been corrected.
func (c electionCase) resumePoll(n int) pollOutcome {
	last, b := c.ballots.opened[n-1], c.ballot
	b.counted, b.kind = n, last.kind
	if !last.counted {
		b.counted, b.kind = n-1, c.ballots.opened[n-2].kind
	}
	return c.runBallots(n, last.kind, last.day)
}

// reviewResult asks the street to accept the result for its records (备案), and returns the answer. The task names the
// doubts. Accepting a winner who is not on the roll, or a poll that closed too early, needs a reason.
func (c electionCase) reviewResult() procedure.Answer {
	var how []caserun.Option
	var doubts []string
	for _, n := range c.doubts.closedTooEarly {
		how = append(how, caserun.WithReason(procedure.Agree, "疑点已经查明，写明理由，予以备案"))
		doubts = append(doubts, fmt.Sprintf("第 %d 次投票登记结束时尚有选民未投票，请查明是否影响结果", n))
	}

	if n := c.doubts.unlistedWinners; n > 0 {
		how = append(how, caserun.WithReason(procedure.Agree, "经核实有被选举权，写明理由，予以备案"))
		doubts = append(doubts,
			fmt.Sprintf("当选人中有 %d 人不在选民名单上（姓名见计票结果），请认定是否具有被选举权", n))
	}
	if c.doubts.noMeeting {
		doubts = append(doubts, noMeetingDoubt)
	}

	return c.Decide(election.Review,
		append(how, caserun.About(strings.Join(doubts, "；")), caserun.Until(c.isResultOutdated))...)
}

// arrangeNextBallot runs the stage that sets the next ballot's day, and publishes that day. It returns false if a
// withdrawal makes the last result outdated meanwhile. If tooFew candidates remain, the task also offers further
// nominations. last is the previous ballot's day, which only old histories use.
func (c electionCase) arrangeNextBallot(last calendar.Date, tooFew bool) bool {
	from := c.facts.Day
	if last != from && !c.UsesNewPath(gate.NextBallotDueFromElectionDay) {
		from = last
	}

	how := []caserun.Option{
		caserun.DueOn(from.AddDays(int(c.Filing().Figures["second_ballot"]))),
		caserun.Until(c.isResultOutdated),
	}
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
