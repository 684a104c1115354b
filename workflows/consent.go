package workflows

import (
	"fmt"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/workflows/gate"
)

// Consent is the workflow of a vote of owners or residents on a renovation, from the proposal to the end of the project, or to the cooling-off period
// of a rejected scheme.
func Consent(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var facts consent.Facts
	describe := func() Facts { return Facts{Title: facts.Title, Communities: []string{facts.Community}} }
	k, err := openWithFacts(ctx, consent.Procedure(), filing, &facts, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c := consentCase{k, &facts, new(int)}
	workflow.Go(ctx, c.countRollImports)
	second := new(secondEntry)
	workflow.Go(ctx, func(ctx workflow.Context) { c.receiveSheets(ctx, second) })
	c.OnAbort(procedure.Cleanup{Poll: true})
	c.writeActivity("登记表决", pollActivities.PreparePoll, nil, c.pollTerms())
	c.OnCorrection(func(k Case, _ procedure.Correction) {
		k.writeActivity("更正表决设定", pollActivities.CorrectPoll, nil, c.pollTerms())
	})

	var refusal string
	c.Repeatable(func() { refusal = c.prepareVote() })
	if refusal != "" {
		return c.rejectBeforeVote(refusal)
	}
	c.askOrganiser(consent.Scheme)
	c.Forbid() // the case is irrevocable from the notice on
	dates := c.announceVote()

	var counted *ballot.Tally
	if c.matter.Platform != "" {
		c.askOrganiser(consent.Certify, c.requirePollReadyIfNew(gate.ResultIsChecked, nil))
	} else if entering := c.Vote(c.voteSettings(dates)); entering {
		counted = c.countAfterEntry()
	}
	second.end()
	result := c.settleResult(counted)
	c.Report(procedure.VoteResult{All: result.All, Cast: result.Cast, Agreed: result.Agreed, Text: result.Text})
	if !result.Passed {
		return c.closeAsNotPassed(result)
	}

	if len(c.matter.Rule.Conditions) > 0 && c.Decide(consent.Conditions) == procedure.Object {
		return c.Close(procedure.Rejected, "表决通过，但规则要求的其他条件不具备")
	}
	if !c.holdResidentsMeeting() {
		return c.Close(procedure.Rejected, "居民表决通过，但居民会议（居民代表会议）未通过")
	}
	if facts.IsResidentsVote() {
		span, basis := facts.ResultDisplay()
		c.AwaitDisplay("display", "居务公开", span, basis)
	}
	permit := c.awaitPermit()
	switch {
	case facts.VoteOnly:
		return c.Close(procedure.Completed, "表决"+result.Text)
	case permit == procedure.Abandon:
		return c.Close(procedure.Withdrawn, "表决通过，但不再实施")
	}
	return c.runProject()
}

// prepareVote runs the steps from the Party's advice to the frozen roll. It returns why there will be no vote, or "".
func (c consentCase) prepareVote() (refusal string) {
	if c.askPartyAdvice() == procedure.Object {
		return "社区党组织认为不宜提交表决"
	}
	if c.matter.IsResidentsVote() && c.askOrganiser(consent.Deliberation) == procedure.Object {
		return "协商不成，不提交表决"
	}
	c.prepareRoll()
	return ""
}

// awaitPermit lets the project begin, and returns the answer about its permit. It returns NoAnswer if there is only a vote, or as
// soon as a correction says so.
func (c consentCase) awaitPermit() procedure.Answer {
	if c.matter.VoteOnly { // a pending correction may say otherwise
		c.awaitChanges()
	}
	if c.matter.VoteOnly {
		return procedure.NoAnswer
	}
	// The gate: nothing of the project may begin before this line.
	c.Approve()
	c.Phase(procedure.Executing, "表决通过，项目可以启动")
	return c.askOrganiser(consent.Permit, Until(func() bool { return c.matter.VoteOnly }), withCloseReason(whyReplaced))
}

// voteSettings returns the settings of the vote. dates are those of its notice.
func (c consentCase) voteSettings(dates *procedure.Dates) voteOptions {
	basis := procedure.Basis{Text: "本平台设定：表决期 30 日，本地另有规定的从其规定", Tag: "D", Figure: consent.VotingPeriod}
	if dates != nil && dates.Voting.Rule.Period.N == 0 {
		basis = procedure.Basis{Text: "表决公告载明的起止日期，由组织者选定", Tag: "D"}
	}
	return voteOptions{
		span: procedure.Span{Figure: consent.VotingPeriod, Unit: calendar.Day}, basis: basis, segment: consent.Count.Segment,
		extension: c.matter.Extension, dates: dates, signed: c.matter.Host,
		entryDays: int(c.filing.Figures[consent.CountingPeriod]), lateEntry: c.matter.EntryDays > 0,
	}
}

type consentCase struct {
	Case
	matter *consent.Facts
	rolls  *int // how many versions of the roll have been imported while the case was listening
}

// countRollImports increments *c.rolls for each signal that a new version of the roll was imported. It never returns.
func (c consentCase) countRollImports(ctx workflow.Context) {
	for imported := openInbox(ctx, procedure.RollSignal); ; {
		imported.Receive(ctx, nil)
		*c.rolls++
	}
}

// requirePollReadyIfNew returns requirePollReady(shown) if usesNewPath(change) is true, and otherwise an option that refuses nothing.
func (c consentCase) requirePollReadyIfNew(change gate.ID, shown *time.Time) Option {
	if !c.usesNewPath(change) {
		return Provided(nil)
	}
	return requirePollReady(shown)
}

// requirePollReady returns the option that refuses an answer until the poll meets the answer's precondition (Option.Requires). The
// API offers answers by the same check. shown points to the start of the roll's display, or is nil.
func requirePollReady(shown *time.Time) Option {
	return Provided(func(k Case, stage string, a procedure.Answer) error {
		asked, _ := k.def.Stage(stage)
		option, _ := asked.Option(a)
		r := ballot.Answering{Number: k.filing.Case, Stage: stage, Answer: a, Stands: option.Requires}
		if shown != nil {
			r.Shown = *shown
		}
		return k.checkReady("核对能否办理", pollActivities.ReadyPoll, r)
	})
}

// pollTerms returns the question, rule and settings of the case's poll.
func (c consentCase) pollTerms() ballot.Terms {
	m := c.matter
	return ballot.Terms{Number: c.filing.Case, District: c.filing.District, Unit: m.Community, Host: m.Host, LegalKind: ballot.LegalKind(m.LegalKind),
		Title: m.Title, Question: m.Question, Effect: m.Effect, Cost: m.Cost, Estate: m.Estate, Rule: m.Rule, Options: m.Options,
		Revisable: m.Revisable, Hidden: m.Hidden, Sealed: m.Sealed, WithholdAreas: m.WithholdAreas,
		Proxies: m.Proxies, Platform: m.Platform, Extension: m.Extension, Meeting: m.Meeting,
		CoolOff: int(c.filing.Figures[consent.CoolOff])}
}

// askOrganiser runs a stage with the owners' committee if it proposed the vote, otherwise with the residents' committee.
func (c consentCase) askOrganiser(s procedure.Stage, opts ...Option) procedure.Answer {
	return c.Decide(s, append(opts, Edited(c.matter.Stage))...)
}

// askPartyAdvice returns the Party organisation's answer on whether the matter goes to a vote. If the owners' committee organises
// an owners' vote, the residents' committee is consulted in parallel; the Party's refusal closes that task.
func (c consentCase) askPartyAdvice() (answer procedure.Answer) {
	pieces := []func(Case){func(k Case) { answer = consentCase{k, c.matter, c.rolls}.askOrganiser(consent.Advice) }}
	if c.matter.Organiser == procedure.OwnersCommittee && !c.matter.IsResidentsVote() {
		refused := func() bool { return answer == procedure.Object }
		pieces = append(pieces, func(k Case) { k.Decide(consent.CommitteeAdvice, Until(refused)) })
	}
	c.Together(pieces...)
	return answer
}

// rejectBeforeVote voids the poll and closes the case as rejected, with why as its result.
func (c consentCase) rejectBeforeVote(why string) (procedure.Outcome, error) {
	c.writeActivity("表决作废", pollActivities.VoidPoll, nil, c.filing.Case)
	c.Report(procedure.VoteResult{Void: true})
	return c.Close(procedure.Rejected, why)
}

// prepareRoll has the roll compiled and displayed and its objections answered, and freezes it. A new version restarts the display.
func (c consentCase) prepareRoll() {
	checked := c.usesNewPath(gate.RollIsChecked)
	var shown time.Time
	c.askOrganiser(consent.Roll, c.requirePollReadyIfNew(gate.RollIsChecked, &shown))
	for again := true; again && !c.isOver(); {
		version := *c.rolls
		corrected := func() bool { return *c.rolls != version }
		shown = c.now(c.ctx)
		c.showRoll(checked, corrected)
		if corrected() {
			continue
		}
		for why := ""; ; {
			answer := c.askOrganiser(consent.RollObjections, About(why), c.requirePollReadyIfNew(gate.RollIsChecked, &shown))
			again = answer == consent.Renew
			if answer != procedure.Submit {
				break
			}
			if why = c.freezeRoll(); why == "" {
				break
			}
		}
	}
}

// showRoll publishes the notice of the roll, and waits until its display period is over or corrected reports a new version. checked
// is the result of gate.RollIsChecked; without it the notice has no figures.
func (c consentCase) showRoll(checked bool, corrected func() bool) {
	span, basis := c.matter.RollDisplay()
	if !checked {
		c.Show(c.matter.BareRollNotice(c.lastDay("清册公示", span), c.lastDay("清册异议", span)), span, basis)
		c.awaitDisplay(c.Start("roll", "清册公示", span, basis), corrected)
		return
	}
	k := c.Start("roll", "清册公示", span, basis)
	var head procedure.RollHead
	c.writeActivity("读取清册", pollActivities.RollHead, &head, c.filing.Case)
	if !c.isOver() {
		c.Show(c.matter.RollNotice(head, k.deadline.Day), span, basis)
	}
	c.awaitDisplay(k, corrected)
}

// freezeRoll freezes the roll, publishes a notice of that and returns "". If the roll cannot be frozen yet, it returns the reason.
func (c consentCase) freezeRoll() string {
	var f ballot.Frozen
	c.writeActivity("冻结清册", pollActivities.FreezeRoll, &f, c.filing.Case)
	if c.isOver() || f.Why != "" {
		return f.Why
	}
	c.Post(procedure.Posted{What: consent.NoticeFrozen, Title: c.matter.NoticeTitle(consent.NoticeFrozen), Signed: c.matter.Host, Text: fmt.Sprintf("清册第 %d 版已冻结，共 %d 张表决票。清册核对码：%s。", f.Version, f.Voters, f.Fingerprint)})
	return ""
}

// announceVote publishes the notice of the vote, sends the required copies, and waits for the legal notice period. It returns the
// voting dates, or nil if the notice names none.
func (c consentCase) announceVote() *procedure.Dates {
	if c.isOver() {
		return nil
	}
	span, basis := c.matter.Display()
	var dates *procedure.Dates
	var k *clock
	if c.usesNewPath(gate.VoteNoticeIsDated) {
		d := c.fixVoteDates()
		notice, err := c.matter.VoteNotice(d.Dates, d.Disclosure)
		c.fail(err)
		c.Show(notice, span, basis)
		if d.Voting != nil {
			dates = &d.Dates
		}
		if !c.isOver() {
			k = c.addClock("notice", "表决公告", basis, d.Notice, nil)
		}
	} else {
		notice, err := c.matter.UndatedVoteNotice(c.lastDay("表决公告", span))
		c.fail(err)
		c.Show(notice, span, basis)
	}
	for _, seat := range c.matter.SeatsToInform() {
		c.CopyTo("会议通知和议题已公示，依照物业管理条例第十四条告知", seat, "")
	}
	if k == nil {
		k = c.Start("notice", "表决公告", span, basis)
	}
	c.awaitDisplay(k, never)
	return dates
}

// fixVoteDates computes the dates of a vote whose notice is published now, stores them with the poll, and returns them.
func (c consentCase) fixVoteDates() (d ballot.Dated) {
	schedule, err := c.matter.Schedule(c.filing.Figures)
	c.fail(err)
	c.writeActivity("定下表决时间", pollActivities.DatePoll, &d, ballot.Dating{Number: c.filing.Case, Published: c.now(c.ctx), Schedule: schedule})
	return d
}

// settleResult counts the ballots, has the count witnessed, shows it as 初步统计结果, has objections answered, and publishes and returns
// the final result. It recounts if the witness or the organiser rejects the count. counted, unless nil, replaces the first count.
func (c consentCase) settleResult(counted *ballot.Tally) (t ballot.Tally) {
	checked := c.usesNewPath(gate.ResultIsChecked)
	for ; !c.isOver(); counted = nil {
		if counted != nil {
			t = *counted
		} else {
			t = c.countAndCheck(checked)
		}
		if t.Why != "" { // the certified result is not complete
			c.askOrganiser(consent.Certify, About(t.Why), c.requirePollReadyIfNew(gate.ResultIsChecked, nil))
			continue
		}
		if c.Decide(consent.Witnessing, About(t.Marks)) != procedure.Agree {
			continue
		}
		span, basis := c.matter.Opinions()
		c.Show(c.matter.ProvisionalResultNotice(t.Text, c.lastDay("询异", span)), span, basis)
		c.AwaitDisplay("opinions", "询异", span, basis)
		if c.finalizeResult() {
			break
		}
	}
	span, basis := c.matter.ResultDisplay()
	c.Show(c.matter.ResultNotice(t.Text, c.lastDay("结果公示", span)), span, basis)
	return t
}

// countAndCheck counts the ballots and, if that succeeds, has the organiser check the count. checked is the result of
// gate.ResultIsChecked, and only selects the task's subject.
func (c consentCase) countAndCheck(checked bool) ballot.Tally {
	t := c.countPoll()
	if t.Why != "" {
		return t
	}
	subject := t.Text
	if checked { // the figures stand above the answers
		subject = t.Outcome()
	}
	c.askOrganiser(consent.Count, About(subject))
	return t
}

// showDecision publishes a notice of kind what for a result's display period, without waiting.
func (c consentCase) showDecision(what, text string) {
	span, basis := c.matter.ResultDisplay()
	c.Show(procedure.Posted{What: what, Title: c.matter.NoticeTitle(what), Signed: c.matter.Host, Until: c.lastDay("结果公示", span), Text: text}, span, basis)
}

// holdResidentsMeeting has the residents' meeting decide, publishes its decision, and reports whether it agreed. It returns true
// if no meeting is needed.
func (c consentCase) holdResidentsMeeting() bool {
	if !c.matter.Meeting {
		return true
	}
	passed := c.Decide(consent.Meeting, Edited(c.matter.Stage)) != procedure.Object
	word := "通过"
	if !passed {
		word = "未通过"
	}
	c.showDecision(consent.NoticeMeeting, "居民会议（居民代表会议）的决定："+word+"。")
	return passed
}

// runProject runs the works with their disclosures, the accounts and, for a residents' matter, their appraisal. It then closes the case.
func (c consentCase) runProject() (procedure.Outcome, error) {
	works := c.askOrganiser(consent.Works)
	for n := 1; works == consent.Disclose; n++ {
		c.Post(procedure.Posted{What: consent.NoticeProgress, Title: c.matter.Title + "：施工进展公开", Signed: c.matter.Host,
			Text: fmt.Sprintf("第 %d 次公开施工进展和资金使用情况，内容由组织者在公示栏张贴，并记入办件 %s。", n, c.filing.Case)})
		works = c.askOrganiser(consent.Works)
	}
	if works == procedure.Abandon {
		c.Post(procedure.Posted{What: consent.NoticeProgress, Title: c.matter.Title + "：工程中止公告", Signed: c.matter.Host,
			Text: "工程已中止，不再实施。原因和已用资金由组织者在公示栏张贴。"})
		return c.Close(procedure.Withdrawn, "表决通过，开工后中止")
	}
	c.askOrganiser(consent.Accounts)
	const account = "工程已验收，决算由组织者在公示栏张贴，并附于办件。"
	if !c.matter.IsResidentsVote() {
		c.Post(procedure.Posted{What: consent.NoticeAccounts, Title: c.matter.NoticeTitle(consent.NoticeAccounts), Signed: c.matter.Host, Text: account})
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

// finalizeResult has objections answered and makes the result final. It returns false if the ballots must be recounted.
func (c consentCase) finalizeResult() bool {
	for why := ""; c.askOrganiser(consent.Settle, About(why), c.requirePollReadyIfNew(gate.ResultIsChecked, nil)) == procedure.Submit; {
		var f ballot.Finished
		c.writeActivity("确认结果", pollActivities.FinishPoll, &f, c.filing.Case)
		if why = f.Why; why == "" {
			return true
		}
	}
	return false
}

// closeAsNotPassed closes the case as rejected. Its result names the day after which the same scheme may be voted on again.
func (c consentCase) closeAsNotPassed(t ballot.Tally) (procedure.Outcome, error) {
	period, err := procedure.Span{Figure: consent.CoolOff, Unit: calendar.Day}.Period(c.filing.Figures)
	c.fail(err)
	last := ""
	if !c.isOver() {
		last = c.deadlineFrom(t.At, "再次表决的间隔", period).Day.Long()
	}
	back := ""
	if c.matter.IsResidentsVote() {
		back = "退回协商；"
	}
	return c.Close(procedure.Rejected, fmt.Sprintf("%s。%s同一方案在%s之后才可以再次表决", t.Short, back, last))
}
