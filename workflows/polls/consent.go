package polls

import (
	"fmt"

	"go.temporal.io/sdk/workflow"

	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/workflows/caserun"
)

// Consent is the workflow of a vote of owners or residents on a renovation, from the proposal to the end of the
// project, or to the cooling-off period of a rejected scheme.
func Consent(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	c, err := openConsentCase(ctx, filing)
	if err != nil {
		return procedure.Outcome{}, err
	}

	// The Party organisation advises, the residents deliberate, and the list of voters (the roll) is displayed and
	// frozen.
	var refusal string
	c.Repeatable(func() { refusal = c.prepareVote() })
	if refusal != "" {
		return c.rejectBeforeVote(refusal)
	}

	// The scheme is announced and voted on. The count is witnessed, and objections to it are answered.
	var dates *announcedDates
	c.Repeatable(func() {
		c.askOrganiser(consent.Scheme)
		c.MakeIrrevocable() // the initiator can no longer withdraw the case, and it does not end with its parent
		dates = c.announceVote()
	})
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
	c.displayResidentsDecision()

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

// prepareVote runs the steps from the Party's advice to the frozen roll. It returns why there will be no vote, or "".
func (c consentCase) prepareVote() (refusal string) {
	if c.askPartyAdvice() == procedure.Object {
		return "社区党组织认为不宜提交表决"
	}
	if c.facts.IsResidentsVote() && c.askOrganiser(consent.Deliberation) == procedure.Object {
		return "协商不成，不提交表决"
	}
	c.prepareRoll()
	return ""
}

// awaitPermit approves the case, starts its execution, and returns the answer of the permit stage. It returns NoAnswer
// if the matter is only a vote without a project, or as soon as a correction makes it one.
func (c consentCase) awaitPermit() procedure.Answer {
	if c.facts.VoteOnly { // a pending correction may say otherwise
		c.AwaitChanges()
	}
	if c.facts.VoteOnly {
		return procedure.NoAnswer
	}

	// No part of the project may begin before this approval.
	c.Approve()
	c.SetPhase(procedure.Executing, "表决通过，项目可以启动")
	isVoteOnly := func() bool { return c.facts.VoteOnly }
	return c.askOrganiser(consent.Permit, caserun.Until(isVoteOnly), caserun.WithCloseReason(caserun.WhyReplaced))
}

// askOrganiser runs a stage with the owners' committee if it proposed the vote, otherwise with the
// residents' committee.
func (c consentCase) askOrganiser(s procedure.Stage, opts ...caserun.Option) procedure.Answer {
	if c.Filing().Parent != nil {
		opts = append(opts, caserun.Edited(c.facts.LinkedStage))
	}
	return c.Decide(s, append(opts, caserun.Edited(c.facts.Stage))...)
}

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

// showDecision publishes a notice of kind what for a result's display period, without waiting.
func (c consentCase) showDecision(what, text string) {
	span, basis := c.facts.ResultDisplay()
	c.Show(procedure.Posted{
		What:   what,
		Title:  c.facts.NoticeTitle(what),
		Signed: c.facts.Host,
		Until:  c.LastDay("结果公示", span),
		Text:   text,
	}, span, basis)
}

// reportResult tells the cases that are linked to this one how the vote has ended.
func (c consentCase) reportResult(result ballot.Tally) {
	report := procedure.VoteResult{All: result.All, Cast: result.Cast, Agreed: result.Agreed, Text: result.Text}
	c.Links().ReportVote(report)
}

// confirmConditions asks whether the rule's conditions other than the votes are met, and reports whether they are. It
// returns true if the rule has none.
func (c consentCase) confirmConditions() bool {
	if len(c.facts.Rule.Conditions) == 0 {
		return true
	}
	return c.Decide(consent.Conditions) != procedure.Object
}

// displayResidentsDecision waits while the result of a residents' vote is on display (居务公开). An owners' vote does
// not wait.
func (c consentCase) displayResidentsDecision() {
	if c.facts.IsResidentsVote() {
		span, basis := c.facts.ResultDisplay()
		c.AwaitDisplay("display", "居务公开", span, basis)
	}
}

// holdResidentsMeeting has the residents' meeting decide, publishes its decision, and reports whether it agreed. It
// returns true if no meeting is needed.
func (c consentCase) holdResidentsMeeting() bool {
	if !c.facts.Meeting {
		return true
	}
	passed := c.Decide(consent.Meeting, caserun.Edited(c.facts.Stage)) != procedure.Object
	word := "通过"
	if !passed {
		word = "未通过"
	}
	c.showDecision(consent.NoticeMeeting, "居民会议（居民代表会议）的决定："+word+"。")
	return passed
}

// runProject runs the works with their disclosures, the accounts and, for a residents' matter, their appraisal. It then
// closes the case.
func (c consentCase) runProject() (procedure.Outcome, error) {
	works := c.askOrganiser(consent.Works)
	for n := 1; works == consent.Disclose; n++ {
		c.postProgress("施工进展公开", fmt.Sprintf("第 %d 次公开施工进展和资金使用情况。", n))
		works = c.askOrganiser(consent.Works)
	}
	if works == procedure.Abandon {
		c.postProgress("工程中止公告", "工程已中止，不再实施。")
		return c.Close(procedure.Withdrawn, "表决通过，开工后中止")
	}

	c.askOrganiser(consent.Accounts)
	const account = "工程已验收，现公示决算。"
	if !c.facts.IsResidentsVote() {
		title := c.facts.NoticeTitle(consent.NoticeAccounts)
		c.Post(procedure.Posted{What: consent.NoticeAccounts, Title: title, Signed: c.facts.Host, Text: account})
		return c.Close(procedure.Completed, "表决通过，已实施并公示决算")
	}
	c.showDecision(consent.NoticeAccounts, account)

	opinion := c.askOrganiser(consent.Appraisal)
	said, _ := consent.Appraisal.Option(opinion)
	result := "表决通过，已实施并公示决算，居民评议：" + said.Word()
	if opinion == procedure.Dissatisfied {
		c.askOrganiser(consent.Rectify)
		result += "，已整改"
	}
	return c.Close(procedure.Completed, result)
}

// postProgress publishes a notice about the works. Its title is that of the matter, followed by subject.
func (c consentCase) postProgress(subject, text string) {
	title := c.facts.Title + "：" + subject
	c.Post(procedure.Posted{What: consent.NoticeProgress, Title: title, Signed: c.facts.Host, Text: text})
}
