package workflows

import (
	"fmt"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/party"
)

// Party is the workflow of the election of a community's Party organisation, from the request to the handover.
func Party(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var matter party.Facts
	describe := func() Facts { return Facts{Title: matter.Title, Communities: []string{matter.Community}} }
	c, err := openWithFacts(ctx, party.Procedure(), filing, &matter, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}

	c.OnAmendment(party.MoveDay, func(k Case) { k.Post(matter.Notice(party.NoticeMoved)) })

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
	result := fmt.Sprintf("新一届党组织已产生：应选 %d 人，当选 %d 人", matter.Seats, elected)
	return c.CloseWith(procedure.Outcome{State: procedure.Completed, Result: result, Mandates: &procedure.Mandates{Seats: matter.Seats, Filled: elected}})
}

// holdPartyElection runs the steps from the recommendation of candidates to the handover, and returns the size of the committee.
func (c Case) holdPartyElection(matter *party.Facts) int64 {
	c.findPartyCandidates(matter)
	span := procedure.Span{Figure: "display", Unit: calendar.Workday}
	candidates := matter.Notice(party.NoticeCandidates)
	candidates.Until = c.lastDay("人选公示", span)
	c.Show(candidates, span, party.Display)
	c.AwaitDisplay(party.NoticeCandidates, "人选公示", span, party.Display)
	elected := c.electPartyCommittee(matter)
	for approved := false; !approved && !c.isOver(); {
		c.Decide(party.Session)
		stage, subject := matter.ApprovalStage()
		approved = c.Decide(stage, About(subject)) == procedure.Agree
	}
	c.Post(matter.Notice(party.NoticeResult))
	c.Decide(party.Handover)
	return elected
}

// electPartyCommittee has the members meet until they have elected a committee, and returns its size.
func (c Case) electPartyCommittee(matter *party.Facts) int64 {
	for !c.isOver() {
		c.Decide(party.Assembly)
		if !matter.Valid { // one to which too few have come is held again
			continue
		}
		c.Forbid()
		if matter.Confirm == 0 && !matter.Tied {
			break
		}
		if stage, subject := matter.RulingStage(); c.Decide(stage, About(subject)) == procedure.Agree {
			// The facts of a case of an earlier release count the tied among Confirm.
			if (matter.Tied || matter.Elected+matter.Confirm > matter.Seats) && c.usesNewPath("party runoff") {
				c.Decide(party.Runoff)
			}
			return min(matter.Elected+matter.Confirm, matter.Seats)
		}
		if matter.Elected > 0 || !c.usesNewPath("party meeting after a ruling that elects nobody") {
			break
		}
	}
	return matter.Elected
}

// findPartyCandidates has lists recommended until the departments and the street approve one.
func (c Case) findPartyCandidates(matter *party.Facts) {
	var fit, replaced bool
	for !fit && !c.isOver() {
		if !replaced {
			c.Decide(party.Recommend)
		}
		fit, replaced = c.vetPartyCandidates(matter.Departments)
		fit = fit && c.Decide(party.Approve) == procedure.Agree
	}
}

// vetPartyCandidates has all departments vet the candidates in parallel, and reports whether all agreed and whether the list was
// replaced. The first objection opens the task for a new list; the other departments can answer until that list is submitted.
func (c Case) vetPartyCandidates(departments []string) (fit, replaced bool) {
	fit = true
	c.Each(departments, func(k Case, unit string) {
		answer := k.Decide(party.Vetting, For(unit), Until(func() bool { return replaced }), withCloseReason("人选已经更换，按新名单重新联审"))
		if answer == procedure.Agree || !fit {
			return
		}
		fit = false
		if !k.usesNewPath("an objection asks for a new list at once") {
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
