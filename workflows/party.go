package workflows

import (
	"fmt"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/party"
	"gongzhi/workflows/gate"
)

// Party is the workflow of the election of a community's Party organisation, from the request to the approval of its result.
func Party(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var matter party.Facts
	describe := func() Facts { return Facts{Title: matter.Title, Communities: []string{matter.Community}} }
	c, err := openWithFacts(ctx, party.Procedure(), filing, &matter, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}

	c.OnAmendment(party.MoveDay, func(k Case) { k.Post(matter.Notice(party.NoticeMoved)) })
	c.OnAmendment(party.Disqualify, func(k Case) { k.Post(matter.Notice(party.NoticeLeavers)) })
	c.announceEarlyEnd(func() (string, string) { return matter.Title, matter.Host })

	var reply procedure.Answer
	var elected int64
	c.Repeatable(func() {
		if filing.Initiator.Unit != matter.Community { // the street has opened it
			c.Decide(party.Request)
		}
		if reply = c.Decide(party.Reply); reply != procedure.Object {
			elected = c.holdPartyElection(&matter)
		}
	})
	if reply == procedure.Object {
		return c.Close(procedure.Rejected, "街道党工委认为暂不换届")
	}
	elected -= matter.Unseated
	result := fmt.Sprintf("新一届党组织已产生：应选 %d 人，当选 %d 人", matter.Seats, elected)
	return c.CloseWith(procedure.Outcome{State: procedure.Completed, Result: result, Mandates: &procedure.Mandates{Seats: matter.Seats, Filled: elected}})
}

// holdPartyElection runs the steps from the recommendation of candidates to the end, and returns how many the members have elected.
func (c Case) holdPartyElection(matter *party.Facts) (elected int64) {
	listed := matter.Listed && c.findEarlierRound(party.Recommend) == nil // the candidates came with the request
	for short := true; short && !c.isOver(); listed = false {
		c.findPartyCandidates(matter, listed)
		c.displayPartyCandidates(matter)
		elected, short = c.electPartyCommittee(matter)
	}
	hasLeaderLeft := func() bool { return matter.LeaderLeft }
	led := matter.Led && c.findEarlierRound(party.Session) == nil // the secretary came with the count
	for approved := false; !approved && !c.isOver(); led = false {
		if !led {
			c.Decide(party.Session)
		}
		answer := c.Decide(party.Approval, Edited(matter.ApprovalStage), About(matter.ApprovalSubject()),
			Until(hasLeaderLeft), withCloseReason("书记、副书记须重新选举"))
		approved = answer == procedure.Agree
	}
	c.Post(matter.Notice(party.NoticeResult))
	c.keepResultOnEarlyEnd()
	if matter.Has(party.HandoverByTask) {
		c.Decide(party.Handover)
	}
	return elected
}

// displayPartyCandidates publishes the candidates, and waits until their display is over or too few of them are left.
func (c Case) displayPartyCandidates(matter *party.Facts) {
	span := procedure.Span{Figure: "display", Unit: calendar.Workday}
	candidates := matter.Notice(party.NoticeCandidates)
	candidates.Until = c.lastDay("人选公示", span)
	c.Show(candidates, span, party.Display)
	c.awaitDisplay(c.Start(party.NoticeCandidates, "人选公示", span, party.Display), func() bool { return matter.Short })
}

// electPartyCommittee has the members meet until they have elected a committee, and returns its size. short is true if they cannot
// meet, because too few candidates are left.
func (c Case) electPartyCommittee(matter *party.Facts) (elected int64, short bool) {
	isShort := func() bool { return matter.Short }
	for !c.isOver() {
		if matter.Short || c.Decide(party.Assembly, Until(isShort), withCloseReason("候选人不足，先补充人选")) == procedure.NoAnswer {
			return 0, true
		}
		if !matter.Valid { // one to which too few have come is held again
			continue
		}
		c.Forbid()
		if c.isPartyCountReturned(matter, party.Recheck) {
			continue
		}
		if matter.Confirm == 0 && !matter.Tied {
			break
		}
		if c.Decide(party.Base, Edited(matter.RulingStage), About(matter.RulingSubject())) == procedure.Agree {
			// The facts of a case of an earlier release count the tied among Confirm.
			tied := (matter.Tied || matter.Elected+matter.Confirm > matter.Seats) && c.usesNewPath(gate.PartyRunoff)
			for again := tied; again; again = c.isPartyCountReturned(matter, party.RunoffRecheck) {
				c.Decide(party.Runoff)
			}
			return min(matter.Elected+matter.Confirm, matter.Seats), false
		}
		if matter.Elected > 0 && matter.Unfilled {
			for again := true; again; again = matter.Revoted && c.isPartyCountReturned(matter, party.RunoffRecheck) {
				c.Decide(party.Refill)
			}
			return matter.Elected + matter.Refilled, false
		}
		if matter.Elected > 0 || !c.usesNewPath(gate.PartyMeetsAgainIfNobodyIsElected) {
			break
		}
	}
	return matter.Elected, false
}

// isPartyCountReturned has the street enter a count a second time in the stage recheck, if the election's version has it, and reports
// whether the street has returned the count.
func (c Case) isPartyCountReturned(matter *party.Facts, recheck procedure.Stage) bool {
	return !matter.Has(party.CountEnteredOnce) && c.Decide(recheck) == procedure.Object
}

// findPartyCandidates has lists recommended until the departments and the street approve one. listed means that there is a first one.
func (c Case) findPartyCandidates(matter *party.Facts, listed bool) {
	for fit := false; !fit && !c.isOver(); {
		if !listed {
			c.Decide(party.Recommend)
		}
		fit, listed = c.vetPartyCandidates(matter)
		fit = fit && c.Decide(party.Approve, Edited(matter.ApproveStage)) == procedure.Agree
	}
}

// vetPartyCandidates has all departments vet the candidates in parallel, and reports whether all agreed and whether the list was
// replaced. The first objection opens the task for a new list; the other departments can answer until that list is submitted.
func (c Case) vetPartyCandidates(matter *party.Facts) (fit, replaced bool) {
	if matter.IsVettedOnPaper() {
		return true, false
	}
	fit = true
	c.Each(matter.Departments, func(k Case, unit string) {
		answer := k.Decide(party.Vetting, For(unit), Until(func() bool { return replaced }), withCloseReason("人选已经更换，按新名单重新联审"))
		if answer == procedure.Agree || !fit {
			return
		}
		fit = false
		if !k.usesNewPath(gate.PartyObjectionAsksForNewList) {
			return
		}
		k.Decide(party.Recommend)
		replaced = true
		for _, t := range c.openTasksOn(c.lane) {
			c.markBusy(t.round.lane) // the secretary's answer returns when these tasks are closed
		}
	})
	return fit, replaced
}
