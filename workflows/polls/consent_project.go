package polls

import (
	"fmt"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// confirmConditions asks whether the rule's conditions other than the votes are met, and reports whether they are. It
// returns true if the rule has none.
func (c consentCase) confirmConditions() bool {
	if len(c.facts.Rule.Conditions) == 0 {
		return true
	}
	return c.Decide(consent.Conditions) != procedure.Object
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

// awaitPermit approves the case, starts its execution, and returns the answer of the permit stage. It returns NoAnswer
// if the matter is only a vote without a project, or as soon as a correction makes it one.
func (c consentCase) awaitPermit() procedure.Answer {
	if c.facts.Has(polls.PermitAwaitsDisplay) {
		c.displayResidentsDecision()
	}

	if c.facts.VoteOnly { // a pending correction may say otherwise
		c.AwaitChanges()
	}
	if c.facts.VoteOnly {
		return procedure.NoAnswer
	}

	// No part of the project may begin before this approval.
	c.Approve()
	c.SetPhase(procedure.Executing, c.facts.DescribeApproval())
	isVoteOnly := func() bool { return c.facts.VoteOnly }
	return c.askOrganiser(consent.Permit, caserun.Until(isVoteOnly), caserun.WithCloseReason(caserun.WhyReplaced))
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

// postProgress publishes a notice about the works. Its title is that of the matter, followed by subject.
func (c consentCase) postProgress(subject, text string) {
	title := c.facts.Title + "：" + subject
	c.Post(procedure.Posted{What: consent.NoticeProgress, Title: title, Signed: c.facts.Host, Text: text})
}
