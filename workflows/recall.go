package workflows

import (
	"fmt"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/committee"
	"gongzhi/procedure/election/electing"
	"gongzhi/procedure/election/recall"
	"gongzhi/rules"
)

// Recall is the workflow of the recall of members of a residents' committee, from the petition to the notice of who has left.
func Recall(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var matter recall.Facts
	describe := func() Facts { return Facts{Title: matter.Title, Communities: []string{matter.Community}} }
	k, err := openWithFacts(ctx, recall.Procedure(), filing, &matter, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	street := false // it called the vote
	notice := func(what, result string) procedure.Posted { return matter.Notice(what, result, street) }
	result := func(j count.Judged) { k.Post(notice(electing.NoticeResult, j.Text()+"。")) }
	boxes := k.watchStations(func() *election.Decided { return matter.Decided })
	c := recallCase{paperVote{Case: k, counting: recall.Count, witnesses: recall.Witnesses, postResult: result, boxes: boxes}, &matter}

	if c.verifyPetition() == procedure.Refuse {
		return c.Close(procedure.Refused, "罢免要求不符合法定条件")
	}
	c.Decide(recall.Defence)
	street = c.callVote()
	c.Post(notice(recall.NoticeVote, ""))
	t := c.holdVote(func() { c.Post(notice(recall.NoticeAgain, "")) })
	if t.Filled == 0 {
		return c.Close(procedure.Rejected, "罢免没有通过"+recall.WaitingPeriodClause(t.State, c.today(), filing.Figures))
	}
	c.Decide(recall.Change)
	follows := c.announceVacancy(matter.Community, matter.Serving-t.Filled, func(follows string) procedure.Posted { return notice(committee.NoticeChange, follows) })
	return c.Close(procedure.Completed, fmt.Sprintf("罢免通过：%d 人不再担任居民委员会职务", t.Filled)+follows)
}

type recallCase struct {
	paperVote
	matter *recall.Facts
}

// verifyPetition has the street verify the petition. A number of voters that no roll confirms is accepted only with a reason.
func (c recallCase) verifyPetition() procedure.Answer {
	if c.matter.Unconfirmed == 0 {
		return c.Decide(recall.Check)
	}
	return c.Decide(election.WithReason(recall.Check, procedure.Accept, "全体人数和联名都属实，写明依据，请本人申辩"),
		About(fmt.Sprintf("联名的全体人数 %d 人没有选民名单可以印证，请核实", c.matter.Unconfirmed)))
}

// callVote asks the committee to call the recall vote. It asks the street instead, and returns true, if the committee does not call the
// vote in time or its chair is to be recalled.
func (c recallCase) callVote() (street bool) {
	if !c.matter.Chief && c.Decide(recall.Call, DueOn(c.matter.CallBy)) == procedure.Submit {
		return false
	}
	if c.today().After(c.matter.CallBy) {
		c.Decide(recall.ByStreet())
	} else {
		c.Decide(recall.ByStreet(), DueOn(c.matter.CallBy))
	}
	return true
}

// holdVote holds the recall vote and returns its result. While more papers come back than were issued, it has a new day set, calls the
// function again to announce that day, and repeats the vote.
func (c recallCase) holdVote(again func()) procedure.Counted {
	t := c.awaitAndHoldBallot(1, count.Recall, c.matter.Day)
	for n := 2; t.Next == rules.NextAnew; n++ {
		c.Decide(recall.Again)
		again()
		t = c.awaitAndHoldBallot(n, count.Again, c.matter.Next)
	}
	return t
}
