package polls

import (
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// Consent is the workflow of a vote of owners or residents on a renovation, from the proposal to the end of the
// project.
func Consent(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	c, err := openConsentCase(ctx, filing)
	if err != nil {
		return procedure.Outcome{}, err
	}

	// The Party organisation advises, the residents deliberate, and the list of voters (the roll) is compiled.
	var refusal string
	c.Repeatable(func() { refusal = c.prepareVote() })
	if refusal != "" {
		return c.rejectBeforeVote(refusal)
	}

	// The scheme is announced and voted on. The count is witnessed, and objections to it are answered.
	dates := c.displayRollAndScheme()
	counted := c.collectBallots(dates)
	result, isVoid := c.settleResult(counted)
	if isVoid {
		return c.closeAsVoid()
	}
	c.reportResult(result)
	if !result.Passed {
		return c.closeAsNotPassed(result)
	}

	// A scheme that has passed may need more than its votes.
	if !c.confirmConditions() {
		return c.Close(procedure.Rejected, "表决通过，但规则要求的其他条件不具备")
	}
	if !c.holdResidentsMeeting() {
		return c.Close(procedure.Rejected, "居民表决通过，但居民会议（居民代表会议）未通过")
	}

	// A vote without a project needs no permit. But a correction can change VoteOnly either way while awaitPermit
	// waits, so it is read afterwards.
	permit := c.awaitPermit()
	switch {
	case c.facts.VoteOnly:
		return c.Close(procedure.Completed, "表决"+result.Text)
	case permit == procedure.Abandon:
		return c.Close(procedure.Withdrawn, "表决通过，但不再实施")
	}
	return c.runProject()
}

// consentCase is a vote. Each lane has its own copy, and all copies share what the pointers point to.
type consentCase struct {
	caserun.Case
	facts  *consent.Facts
	roll   *rollState
	second *secondEntry
}

// openConsentCase opens the case of a filing, and registers its poll.
func openConsentCase(ctx workflow.Context, filing procedure.Filing) (consentCase, error) {
	var facts consent.Facts
	describe := func() caserun.Facts {
		return caserun.Facts{Title: facts.Title, Communities: []string{facts.Community}}
	}
	opened, err := caserun.Open(ctx, consent.Procedure(), filing, &facts, describe)
	if err != nil {
		return consentCase{}, err
	}

	c := consentCase{Case: opened, facts: &facts, roll: &rollState{}, second: &secondEntry{}}
	c.preparePoll()
	return c, nil
}

// onLane returns the same vote for use on another lane.
func (c consentCase) onLane(lane caserun.Case) consentCase {
	c.Case = lane
	return c
}

// prepareVote runs the steps that come before the scheme. It returns why there will be no vote, or "".
func (c consentCase) prepareVote() (refusal string) {
	if c.askPartyAdvice() == procedure.Object {
		return "社区党组织认为不宜提交表决"
	}
	if c.facts.IsResidentsVote() && c.askOrganiser(consent.Deliberation) == procedure.Object {
		return "协商不成，不提交表决"
	}

	if c.facts.Has(polls.NoticeFollowsRoll) {
		c.displayAndFreezeRoll()
	} else {
		c.askOrganiser(consent.Roll, requirePollReady(nil))
	}
	return ""
}

// askOrganiser runs a stage with the owners' committee if it proposed the vote, otherwise with the
// residents' committee.
func (c consentCase) askOrganiser(s procedure.Stage, opts ...caserun.Option) procedure.Answer {
	if c.Filing().Parent != nil {
		opts = append(opts, caserun.Edited(c.facts.LinkedStage))
	}
	return c.Decide(s, append(opts, caserun.Edited(c.facts.Stage))...)
}

// reportResult tells the cases that are linked to this one how the vote has ended.
func (c consentCase) reportResult(result ballot.Tally) {
	report := procedure.VoteResult{All: result.All, Cast: result.Cast, Agreed: result.Agreed, Text: result.Text}
	c.Links().ReportVote(report)
}
