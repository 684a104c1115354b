package polls

import (
	"gongzhi/calendar"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// askPartyAdvice returns the Party organisation's answer on whether the matter goes to a vote. A secretary who has
// filed the proposal herself is not asked. The residents' committee may give its opinion beside the vote.
func (c consentCase) askPartyAdvice() procedure.Answer {
	if c.facts.Has(consent.EveryAdviceIsAwaited) {
		return c.awaitEveryAdvice()
	}

	isFirstPass := !c.Corrections().IsCatchingUp()
	if isFirstPass && c.facts.Organiser == procedure.OwnersCommittee {
		c.Detach(func(lane caserun.Case) { c.onLane(lane).hearCommittee() })
	}

	if c.facts.FilerIsSecretary {
		c.RecordOwnConsent(consent.Advice, calendar.Date{})
		return procedure.Agree
	}
	return c.askOrganiser(consent.Advice)
}

// hearCommittee offers the residents' committee a task for its opinion on an owners' vote, until no more ballots are
// accepted. The task follows a correction of the kind of vote. A dissent is copied to the secretary and the organiser.
func (c consentCase) hearCommittee() {
	isOver := func() bool { return c.IsOver() || c.second.ended }
	isMoot := func() bool { return isOver() || !c.facts.ConsultsCommittee() }

	answer := procedure.NoAnswer
	for answer == procedure.NoAnswer && !isOver() {
		c.WaitUntil(nil, consent.CommitteeOpinion.Title, func() bool { return isOver() || !isMoot() })
		if !isMoot() {
			why := caserun.WithCloseReason("表决已截止或表决类型已更正，无需再提出意见")
			answer = c.Decide(consent.CommitteeOpinion, caserun.Until(isMoot), why)
		}
	}

	if answer == procedure.Object {
		for _, seat := range c.facts.SeatsToTellOfDissent() {
			c.CopyTo("居委会对提议有不同意见，请查阅办理记录", seat, "")
		}
	}
	c.Flush()
}

// rejectBeforeVote voids the poll and closes the case as rejected, with why as its result.
func (c consentCase) rejectBeforeVote(why string) (procedure.Outcome, error) {
	c.Write("表决作废", pollActivities.VoidPoll, nil, c.Filing().Case)
	c.Links().ReportVote(procedure.VoteResult{Void: true})
	return c.Close(procedure.Rejected, why)
}
