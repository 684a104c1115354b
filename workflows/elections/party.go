package elections

import (
	"fmt"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// Party is the workflow of the election of a community's Party organisation, from the request to the
// approval of its result.
func Party(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var facts party.Facts
	describe := func() caserun.Facts {
		return caserun.Facts{Title: facts.Title, Communities: []string{facts.Community}}
	}
	base, err := caserun.Open(ctx, party.Procedure(), filing, &facts, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c := partyCase{Case: base, facts: &facts, counted: new(calendar.Date)}

	c.OnAmendment(party.MoveDay, func(c caserun.Case) { c.Post(facts.Notice(party.NoticeMoved)) })
	c.OnAmendment(party.Disqualify, func(c caserun.Case) { c.Post(facts.Notice(party.NoticeLeavers)) })
	announceEarlyEnd(c.Case, func() (string, string) { return facts.Title, facts.Host })

	var reply procedure.Answer
	var elected int64
	c.Repeatable(func() {
		if filing.Initiator.Unit != facts.Community { // the street has opened it
			c.Decide(party.Request, c.datedOnPaper())
		}
		if reply = c.awaitReply(); reply != procedure.Object {
			elected = c.holdElection()
		}
	})
	if reply == procedure.Object {
		return c.Close(procedure.Rejected, "街道党工委认为暂不换届")
	}
	elected -= facts.Unseated
	result := fmt.Sprintf("新一届党组织已产生：应选 %d 人，当选 %d 人", facts.Seats, elected)
	return c.CloseWith(procedure.Outcome{
		State:    procedure.Completed,
		Result:   result,
		Mandates: &procedure.Mandates{Seats: facts.Seats, Filled: elected},
	})
}

type partyCase struct {
	caserun.Case
	facts   *party.Facts
	counted *calendar.Date // the real day of the members' last vote
}

// awaitReply asks the street until it decides on the request. The secretary amends each request that it returns.
func (c partyCase) awaitReply() procedure.Answer {
	for {
		reply := c.Decide(party.Reply, c.datedOnPaper(), followedBy(c.describeAfterReply()))
		if !c.facts.Has(party.NoClerk) { // the clerks whom the reply names are looked up in the stored form
			c.AwaitStoredEvents()
		}
		if reply != party.Amend {
			return reply
		}
		c.Decide(party.Request)
	}
}

// holdElection runs the steps from the recommendation of candidates to the end, and returns how many the
// members have elected.
func (c partyCase) holdElection() (elected int64) {
	// the candidates came with the request
	listed := c.facts.Listed && !c.Corrections().HasEarlierRound(party.Recommend)
	for tooFew := true; tooFew && !c.IsOver(); listed = false {
		c.displayCandidates(c.findCandidates(listed))
		elected, tooFew = c.electCommittee()
	}

	hasLeaderLeft := func() bool { return c.facts.LeaderLeft }
	led := c.facts.Led && !c.Corrections().HasEarlierRound(party.Session) // the secretary came with the count
	var approvedOn calendar.Date
	for approved := false; !approved && !c.IsOver(); led = false {
		if !led {
			c.Decide(party.Session, c.datedFromCount())
		}
		answer := c.Decide(
			party.Approval,
			c.datedFromCount(),
			caserun.Edited(c.facts.ApprovalStage),
			caserun.About(c.facts.ApprovalSubject()),
			caserun.NotingDay(&approvedOn),
			caserun.Until(hasLeaderLeft),
			caserun.WithCloseReason("书记、副书记须重新选举"),
		)
		approved = answer == procedure.Agree
	}

	c.Deadlines().PostOn(approvedOn, c.facts.Notice(party.NoticeResult))
	keepResultOnEarlyEnd(c.Case)
	if c.facts.Has(party.HandoverByTask) {
		c.Decide(party.Handover)
	}

	return elected
}

// displayCandidates publishes the candidates, and waits until their display is over or too few of them are left. posted
// is the earlier day on which the list was posted in the community, or zero; the display then counts from that day.
func (c partyCase) displayCandidates(posted calendar.Date) {
	const title = "人选公示"
	if c.Corrections().IsCatchingUp() { // a list that a correction has changed was not on that paper
		posted = calendar.Date{}
	}

	span := procedure.Span{Figure: "display", Unit: calendar.Workday}
	if posted.IsZero() {
		candidates := c.facts.Notice(party.NoticeCandidates)
		candidates.Until = c.LastDay(title, span)
		c.Show(candidates, span, party.Display)
	} else {
		period, err := span.Period(c.Filing().Figures)
		c.Fail(err)
		last := c.DeadlineFrom(c.Deadlines().MomentOf(posted), title, period).Day
		display := party.PaperDisplay{Posted: posted, Last: last}
		c.Deadlines().PostOn(posted, c.facts.PaperNotice(display, last.Before(c.Today())))
	}

	from := c.Deadlines().MomentOf(posted)
	clock := c.Deadlines().StartClockFrom(from, party.NoticeCandidates, title, span, party.Display, false)
	c.AwaitClock(clock, func() bool { return c.facts.TooFewCandidates })
}

// datedOnPaper lets the answer to a stage name its true day, even if the case had not come to the stage by then.
func (c partyCase) datedOnPaper() caserun.Option {
	if c.facts.Has(party.DisplayFromEntry) {
		return caserun.DatedFrom(calendar.Date{})
	}
	return caserun.DatedFrom(c.Today().AddMonths(-12))
}

// datedFromCount lets the answer to a stage name any day since the members' last vote. On paper, nobody waits for the
// second entry of its count.
func (c partyCase) datedFromCount() caserun.Option {
	if c.facts.Has(party.DisplayFromEntry) {
		return caserun.DatedFrom(calendar.Date{})
	}
	return caserun.DatedFrom(*c.counted)
}

// electCommittee has the members meet until they have elected a committee, and returns its size. tooFew is true if they
// cannot meet, because too few candidates are left.
func (c partyCase) electCommittee() (elected int64, tooFew bool) {
	hasTooFew := func() bool { return c.facts.TooFewCandidates }
	for !c.IsOver() {
		if c.facts.TooFewCandidates {
			return 0, true
		}
		met := c.Decide(
			party.Assembly,
			c.datedOnPaper(),
			caserun.Until(hasTooFew),
			caserun.WithCloseReason("候选人不足，先补充人选"),
		)
		if met == procedure.NoAnswer {
			return 0, true
		}

		if met == party.NoQuorum || !c.facts.Valid { // a meeting that has failed is held again
			continue
		}
		c.MakeIrrevocable()
		if c.isCountReturned(party.Recheck) {
			continue
		}
		if c.facts.Confirm == 0 && !c.facts.Tied {
			break
		}

		if c.Decide(
			party.Base, c.datedFromCount(), caserun.Edited(c.facts.RulingStage), caserun.About(c.facts.RulingSubject()),
		) == procedure.Agree {
			tied := (c.facts.Tied || c.hasFormerTie()) && c.UsesNewPath(gate.PartyRunoff)
			for again := tied; again; again = c.isCountReturned(party.RunoffRecheck) {
				c.Decide(party.Runoff, c.datedFromCount())
			}
			return min(c.facts.Elected+c.facts.Confirm, c.facts.Seats), false
		}

		if c.facts.Elected > 0 && c.facts.Unfilled {
			for again := true; again; again = c.facts.Revoted && c.isCountReturned(party.RunoffRecheck) {
				c.Decide(party.Refill, c.datedFromCount())
			}
			return c.facts.Elected + c.facts.Refilled, false
		}

		if c.facts.Elected > 0 || !c.UsesNewPath(gate.PartyMeetsAgainIfNobodyIsElected) {
			break
		}
	}
	return c.facts.Elected, false
}

// isCountReturned has the street enter a count a second time in the stage recheck, if the election's version has it,
// and reports whether the street has returned the count.
func (c partyCase) isCountReturned(recheck procedure.Stage) bool {
	*c.counted = c.Deadlines().ReachedDay()
	return c.Decide(recheck, followedBy(c.describeAfterRecheck())) == procedure.Object
}

// findCandidates repeats the recommendation of candidates until the departments and the street approve a list. If
// listed is set, a first list exists already. It returns the earlier day that the approval has named, or zero.
func (c partyCase) findCandidates(listed bool) (posted calendar.Date) {
	for fit := false; !fit && !c.IsOver(); {
		if !listed {
			c.Decide(party.Recommend, c.datedOnPaper(), followedBy(c.describeAfterRecommending()))
		}
		fit, listed = c.vetCandidates()
		fit = fit && c.Decide(
			party.Approve, caserun.Edited(c.facts.ApproveStage), c.datedOnPaper(), caserun.NotingDay(&posted),
		) == procedure.Agree
	}
	return posted
}

// vetCandidates has all departments vet the candidates in parallel, and reports whether all agreed and whether the
// list was replaced. The first objection opens the task for a new list; the other departments can answer until that
// list is submitted.
func (c partyCase) vetCandidates() (fit, replaced bool) {
	if c.facts.IsVettedOnPaper() {
		return true, false
	}

	fit = true
	c.Each(c.facts.Departments, func(lane caserun.Case, unit string) {
		answer := lane.Decide(party.Vetting, caserun.For(unit), caserun.Until(func() bool { return replaced }),
			caserun.WithCloseReason("人选已更换，按新名单重新联审"))
		if answer == procedure.Agree || !fit {
			return
		}
		fit = false
		if !lane.UsesNewPath(gate.PartyObjectionAsksForNewList) {
			return
		}
		lane.Decide(party.Recommend)
		replaced = true
		c.ReplyAfterRoundsClose()
	})

	return fit, replaced
}
