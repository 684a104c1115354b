package polls

import (
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/workflows/caserun"
)

// askPartyAdvice returns the Party organisation's answer on whether the matter goes to a vote. If the owners' committee
// organises an owners' vote, the residents' committee is consulted in parallel; the Party's refusal closes that task.
func (c consentCase) askPartyAdvice() (answer procedure.Answer) {
	askParty := func(lane caserun.Case) { answer = c.onLane(lane).askOrganiser(consent.Advice) }
	refused := func() bool { return answer == procedure.Object }
	askCommittee := func(lane caserun.Case) { lane.Decide(consent.CommitteeAdvice, caserun.Until(refused)) }

	if c.facts.Organiser == procedure.OwnersCommittee && !c.facts.IsResidentsVote() {
		c.Together(askParty, askCommittee)
	} else {
		c.Together(askParty)
	}
	return answer
}

// rejectBeforeVote voids the poll and closes the case as rejected, with why as its result.
func (c consentCase) rejectBeforeVote(why string) (procedure.Outcome, error) {
	c.Write("表决作废", pollActivities.VoidPoll, nil, c.Filing().Case)
	c.Links().ReportVote(procedure.VoteResult{Void: true})
	return c.Close(procedure.Rejected, why)
}
