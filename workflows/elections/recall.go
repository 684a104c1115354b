package elections

import (
	"fmt"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/recall"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
)

// Recall is the workflow in which voters remove members of a residents' committee from office, from the petition to the
// notice of who has left.
func Recall(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var facts recall.Facts
	describe := func() caserun.Facts {
		return caserun.Facts{Title: facts.Title, Communities: []string{facts.Community}}
	}
	base, err := caserun.Open(ctx, recall.Procedure(), filing, &facts, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c := newRecallCase(base, &facts)

	refused := false
	c.Repeatable(func() {
		if refused = c.verifyPetition() == procedure.Refuse; refused {
			return
		}
		c.Decide(recall.Defence)
		c.callVote()
		postMidtermNotice(c.Case, c.notice(recall.NoticeVote, ""))
		c.awaitPollingDay(&facts.Day)
	})
	if refused {
		return c.Close(procedure.Refused, "罢免要求不符合法定条件")
	}

	t := c.holdVote()
	if t.Filled == 0 {
		return c.Close(procedure.Rejected,
			"罢免未通过"+recall.WaitingPeriodClause(t.State, c.lastVotingDay(), filing.Figures))
	}
	follows := announceVacancy(c.Case, facts.Community, c.lastVotingDay(), facts.Serving-t.Filled,
		func(follows string) procedure.Posted {
			return c.notice(committee.NoticeChange, follows)
		})
	return c.Close(procedure.Completed, fmt.Sprintf("罢免通过：%d 人不再担任居民委员会职务", t.Filled)+follows)
}

type recallCase struct {
	paperVote
	facts  *recall.Facts
	street bool // it has called the vote
	missed bool // the committee has not called the vote in time
}

// newRecallCase returns the state of a recall, and registers what follows from its amendments and corrections.
func newRecallCase(base caserun.Case, facts *recall.Facts) *recallCase {
	c := &recallCase{paperVote: newPaperVote(base, recall.Count, recall.Witnesses), facts: facts}
	c.postResult = func(j count.Judged, day calendar.Date) {
		base.Deadlines().PostOn(day, c.notice(elections.NoticeResult, facts.ResultText(j.Counted)))
	}
	c.heading = func() election.Heading {
		return election.Heading{Title: facts.Title, Community: facts.Name, Street: facts.Street}
	}
	c.boxes = watchStations(base, func() *election.Decided { return facts.Decided })
	announceEarlyEnd(c.Case, func() (string, string) { return facts.Title, facts.Street })
	base.OnAmendment(recall.MoveDay, func(c caserun.Case) { c.Post(facts.Notice(recall.NoticeMoved, "", true)) })

	base.Deadlines().RedateOnCorrection("received", func(caserun.Case) calendar.Date {
		if len(c.ballots.opened) > 0 { // the count is due on the polling day
			return calendar.Date{}
		}
		return facts.CallBy
	})
	return c
}

func (c *recallCase) notice(what, result string) procedure.Posted {
	return c.facts.Notice(what, result, c.street)
}

// awaitPollingDay waits until the day *day begins, which a correction or an amendment may change.
func (c *recallCase) awaitPollingDay(day *calendar.Date) {
	for corrected := true; corrected && !c.IsOver(); {
		awaited := *day
		c.awaitMomentOr(election.WaitPolling, "投票日", awaited.Start(), c.counting.Basis, func() bool {
			return *day != awaited
		})
		corrected = *day != awaited
	}
}

// verifyPetition has the street verify the petition. A number of voters that no roll confirms is accepted
// only with a reason.
func (c *recallCase) verifyPetition() procedure.Answer {
	if c.facts.Unconfirmed == 0 {
		return c.Decide(recall.Check)
	}
	return c.Decide(recall.Check, caserun.WithReason(procedure.Accept, "全体人数和联名均属实，写明依据，通知罢免对象申辩"),
		caserun.About(fmt.Sprintf("联名的全体人数 %d 人无选民名单可供印证，请核实", c.facts.Unconfirmed)))
}

// callVote asks the committee to call the recall vote. It asks the street instead if the committee does not call the
// vote in time or its chair is to be recalled.
func (c *recallCase) callVote() {
	c.street = c.facts.Chief || c.missed
	if !c.street {
		if c.Decide(recall.Call, caserun.DueOn(c.facts.CallBy)) == procedure.Submit || c.IsOver() {
			return
		}
		c.street, c.missed = true, true
	}
	if c.Today().After(c.facts.CallBy) {
		c.Decide(recall.Call, caserun.Edited(recall.ByStreet))
	} else {
		c.Decide(recall.Call, caserun.Edited(recall.ByStreet), caserun.DueOn(c.facts.CallBy))
	}
}

// holdVote holds the recall vote, has the street file it if a member is recalled, and returns its result. While more
// papers come back than were issued, it has a new day set and announced, and repeats the vote.
func (c *recallCase) holdVote() (t procedure.Counted) {
	c.holdBallots(func(last int, result procedure.Counted) {
		t = result
		switch {
		case last == 0:
			t = c.openAndCountBallot(1, count.Recall, c.facts.Day)
		case t.Ballot == 0:
			t = c.countBallot(last, count.Again, c.facts.Next)
		}
		for n := max(last, 1) + 1; t.Next == rules.NextAnew; n++ {
			c.Decide(recall.Again)
			postMidtermNotice(c.Case, c.notice(recall.NoticeAgain, ""))
			c.awaitPollingDay(&c.facts.Next)
			t = c.openAndCountBallot(n, count.Again, c.facts.Next)
		}
		if t.Filled > 0 {
			c.Decide(recall.Change)
		}
	})
	return t
}
