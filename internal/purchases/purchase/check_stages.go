package purchase

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/planning"
	"gongzhi/internal/purchases/purchase/barrier"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file has the checks of individual stages of a purchase, and the values that prefill their forms (the
// proposals). The "need" is the buyer's statement of requirements (采购需求).

// usualIndustry is the usual value for the industry of a purchase, "other industries not listed". That class includes
// social work and services to residents (工信部联企业〔2011〕300号).
const usualIndustry = "其他未列明行业"

// needProposals proposes the terms of the street's last purchase or else the usual ones, today for the survey, and what
// the communities have said if none of them has asked for anything.
func (ch *checker) needProposals() map[string]any {
	proposed := ch.LastUsed.Contact.addToProposals(ch.scoringToReview(), "contact")
	proposed = withValue(proposed, "qualifications", cmp.Or(ch.LastUsed.Qualifications, "无"))
	proposed["survey"], proposed["rhythm"] = ch.Today, cmp.Or(ch.LastUsed.Rhythm, purchases.PaidOnce)
	if ch.form.isCompetitive() {
		proposed["industry"] = cmp.Or(ch.LastUsed.Industry, usualIndustry)
	}
	voices := slices.DeleteFunc(slices.Clone(ch.Answers), func(a procedure.TaskAnswer) bool {
		return a.Stage != Voices.Name
	})
	asksMore := func(a procedure.TaskAnswer) bool { return a.Answer != procedure.Agree || a.Note != "" }
	if len(voices) > 0 && !slices.ContainsFunc(voices, asksMore) {
		proposed["heard"] = "已答复的社区均表示需要该项服务，未提出修改意见。"
	}
	return proposed
}

// checkPlanFields checks the fields that the need and a restart can both change: money, need, term, method, reserved
// share and scoring.
func (ch *checker) checkPlanFields() {
	ch.checkRefiledFields()
	ch.checkSurveyIsPast()
	ch.checkCeilingAgainstBudget()
	ch.RequireText("need", "需求", ch.form.Need, 5000)
	ch.checkServiceTerm()
	ch.checkTermAfterNotice(ch.form.Start, nil)
	ch.checkProcurementMethod()
	ch.checkReserve()
	ch.checkAnnouncedPayment()
	if !ch.form.Has(LateScoring) {
		ch.checkScoringToPublish()
	}
}

// checkNeed checks the need and its market survey. A survey from the last year may be reused.
func (ch *checker) checkNeed() {
	ch.checkPlanFields()
	ch.RequireText("heard", "意见采纳情况", ch.form.Heard, 2000)
	f := ch.form
	switch first := ch.Today.AddMonths(-int(ch.figure("survey"))); {
	case f.Survey.IsZero():
		ch.Block("form.required", "survey", "请填写需求调查的日期（%s）", ch.legalArticleOfFigure("survey_asked"))
	case f.Survey.Before(first):
		ch.Block("purchase.survey", "survey", "%s以前的需求调查结果不得继续使用（%s）",
			first.Long(), ch.legalArticleOfFigure("survey"))
	}

	if n := int64(len(f.Asked)); n < ch.figure("survey_asked") {
		ch.Block("purchase.asked", "asked", "须至少调查 %d 家供应商，当前为 %d 家（%s）",
			ch.figure("survey_asked"), n, ch.legalArticleOfFigure("survey_asked"))
	}
	ch.checkCommonTerms()
}

func (ch *checker) checkSurveyIsPast() {
	if ch.form.Survey.After(ch.entryDay()) {
		ch.Block("purchase.survey", "survey", "需求调查的日期不得晚于今日")
	}
}

// currentPlan returns the schedule from the notice day, or else today, and whether it could be made. chosen
// fixes days by step.
func (ch *checker) currentPlan(chosen map[string]calendar.Date) (schedule.DayPlan, bool) {
	start := cmp.Or(ch.Days[Start], ch.publicationDay())
	p, err := planning.MakePlan(ch.Calendar, planning.Draft{
		Channel: ch.form.Channel,
		Start:   start,
		Today:   ch.Today,
		Chosen:  chosen,
	}, ch.Pack)
	return p, err == nil
}

// invitationProposals proposes the safe opening day, the previous round's scoring rules, and the usual hour,
// contacts and place.
func (ch *checker) invitationProposals() map[string]any {
	proposed := withValue(ch.scoringProposals(), "open_at", usualHour)
	if day := ch.safeOpeningDay(cmp.Or(ch.Days[Start], ch.publicationDay())); !day.IsZero() {
		proposed["open"] = day
	}
	if ch.form.Channel == rules.SoleSource {
		proposed = ch.LastUsed.Finance.addToProposals(proposed, "finance")
	}
	if ch.form.Deposit > 0 {
		proposed = withText(proposed, "deposit_account", ch.LastUsed.DepositAccount)
	}
	return withText(ch.LastUsed.Contact.addToProposals(proposed, "contact"), "place",
		cmp.Or(ch.LastUsed.Place, ch.form.Contact.Address))
}

// deriveInvitation returns the fields stored with an invitation: closing hour, deduction for consortia and community
// names. It clears what an earlier round has recorded, which stays in that round's events.
func (ch *checker) deriveInvitation() map[string]any {
	derived := withText(ch.deriveTerms(ch.rule.ConsortiumLeast), "served", ch.Served)
	return withValue(withRoundCleared(derived), "bidders", nil)
}

// deriveTerms normalises the closing hour in ch.form. It returns the fields to store: that hour, and the price
// deduction for consortia if one applies and the form lacks it. usualRate is the deduction to use if the stored
// form has none either.
func (ch *checker) deriveTerms(usualRate int64) map[string]any {
	if hour, ok := parseHour(ch.form.OpenAt); ok {
		ch.form.OpenAt = hour
	}
	derived := withText(nil, "open_at", ch.form.OpenAt)
	if rate := ch.consortiumRateToPublish(usualRate); rate > 0 && rate != ch.form.ConsortiumDeduction {
		return withValue(derived, "consortium_deduction", rate)
	}
	return derived
}

// checkInvitation checks what the notice publishes: the time for offers, the scoring rules and the term of the service.
func (ch *checker) checkInvitation() {
	ch.checkCeilingAgainstBudget()
	ch.checkClosing()
	ch.checkScoringToPublish()
	ch.checkServiceTerm()
	ch.checkTermAfterNotice(ch.Today, map[string]calendar.Date{Open: ch.form.Open})
	ch.checkLots()
	ch.checkRenewals()
	ch.checkNoticeFields()
	ch.doubtUnreviewedBarriers()
	ch.warnOfLapse(Invitation)
	ch.checkInvitationDay()
}

// checkClosing checks that the closing day and hour leave suppliers the legal time for their offers.
func (ch *checker) checkClosing() {
	p, ok := ch.currentPlan(map[string]calendar.Date{Open: ch.form.Open})
	if !ok {
		ch.Block("purchase.open", "open", "请填写开标日期")
		return
	}
	step, _ := p.Step(Open)
	ch.checkClosingHour(step.Earliest)
	for _, f := range p.Findings {
		switch {
		case f.Field != Open:
		case f.Level == procedure.Block && ch.hasRunElsewhere():
			ch.listShortPeriod(f)
		default:
			ch.Findings = append(ch.Findings, f)
		}
	}
}

// deriveChange returns the fields to store with a correction of the invitation: the closing hour (the published one
// if none is entered), the corrected text of the requirements, and the deduction for consortia, for which it
// assumes no default.
func (ch *checker) deriveChange() map[string]any {
	ch.form.OpenAt = cmp.Or(ch.form.OpenAt, ch.Stored.OpenAt)
	if !ch.form.Has(ChangeRewritesNeed) {
		return ch.keepReviewedScoring(ch.deriveTerms(0))
	}
	need, _ := ch.form.correctedNeed(ch.Today)
	return withText(ch.deriveTerms(0), "need", need)
}

// checkChange checks a correction of the invitation: its text, the closing time and the scoring rules.
func (ch *checker) checkChange() {
	ch.checkCeilingAgainstBudget()
	ch.RequireText("change", "澄清、修改的内容", ch.form.Change, 2000)
	ch.checkClosingNotEarlier()
	ch.checkClosing()
	if ch.form.hasOwnScoring() || ch.ScoringPublished {
		ch.checkScoringToPublish()
	}

	ch.checkScoringAsReviewed()
	ch.checkLateChange()
	ch.checkNoticeFields()
	if !ch.form.Has(ChangeRewritesNeed) {
		ch.checkClarification()
		return
	}

	ch.doubtUnreviewedBarriers()
	if _, whyNot := ch.form.correctedNeed(ch.Today); whyNot != "" {
		ch.Warn("purchase.change_need", "change_was", "%s", whyNot)
	}
}

// checkLateChange blocks a correction that comes too close to the opening unless it postpones the opening.
func (ch *checker) checkLateChange() {
	fits := func(open calendar.Date) bool {
		p, _ := ch.currentPlan(map[string]calendar.Date{Open: open})
		s, there := p.Step("clarify")
		return !there || !s.Day.Before(ch.publicationDay())
	}
	if ch.form.Open.IsZero() || fits(ch.form.Open) {
		return
	}
	day := calendar.Later(ch.form.Open, ch.Today)
	for !fits(day) || !ch.Calendar.IsWorkday(day) {
		day = day.AddDays(1)
	}
	ch.Block("purchase.late_change", "open", "距响应截止时间过近，截止日期须至少顺延至%s（%s）",
		day.Long(), ch.legalArticleOfFigure(planning.ChangeFigure(ch.form.Channel)))
}

func errorMessage(err error) string {
	if refusal := procedure.AsError(err); refusal != nil {
		return refusal.Message
	}
	return err.Error()
}

// checkUniqueNames blocks blank and repeated names in a list of n rows. name returns the name of a row.
func (ch *checker) checkUniqueNames(field string, n int, name func(int) string) {
	seen := map[string]bool{}
	for i := range n {
		if at := strings.TrimSpace(name(i)); at == "" || seen[at] {
			ch.Block("purchase.name", field, "第 %d 项的名称未填写或重复", i+1)
		} else {
			seen[at] = true
		}
	}
}

// restartProposals suggests the day of the notice, the previous round's payments and industry, the scoring rules that a
// new method needs, and a reason for reserving no share for small firms if too few of them bid in the previous round.
func (ch *checker) restartProposals() (proposed map[string]any) {
	if !ch.form.Has(LateScoring) {
		proposed = ch.scoringToReview()
	}
	if f := ch.form; f.Reserve == KeptOpen && strings.TrimSpace(f.KeptWhy) == "" && f.hadTooFewForReserve(ch.rule) {
		proposed = withValue(proposed, "kept_why", "上次采购符合要求的供应商不足")
	}

	proposed = withText(proposed, "rhythm", string(ch.Stored.Rhythm))
	proposed = withText(proposed, "industry", ch.Stored.Industry)
	return withValue(proposed, "start", ch.Today)
}

func (ch *checker) checkNewRoundForm() {
	ch.checkPlanFields()
	if ch.form.Reserve == KeptWhole && ch.Stored.Reserve == KeptWhole && ch.Stored.hadTooFewForReserve(ch.rule) {
		ch.blockOnRuleError("reserve", ch.rule.CheckReserved(ch.Stored.countQualified()))
	}
	ch.checkNewStartDay()
	ch.checkCommonTerms()
	ch.checkLateBarriers()
	ch.warnOfLapse(Again)
}

// loadBook sets c.Book to the contract's ledger state, c.TerminatedOn to its end, and c.Accepted to the verdicts on the
// first unpaid part.
func (i intake) loadBook(ctx context.Context, f Form, c *Context) (err error) {
	if c.Book, err = i.ContractBook(ctx, c.Case); err != nil || c.Book == nil {
		return err
	}
	c.Accepted, c.TerminatedOn = CollectVerdicts(f.milestonesOfPart(c.Book, c.Paid+1)), c.Book.TerminatedOn
	return nil
}

// acceptanceProposals proposes the ledger's verdicts as the acceptance items, if the form has none.
func (ch *checker) acceptanceProposals() map[string]any {
	if len(ch.form.Checked) > 0 || len(ch.Accepted) == 0 {
		return nil
	}
	return map[string]any{"checked": ch.Accepted}
}

// deriveAcceptance takes the details of the acceptance and the last day for paying from the ledger.
func (ch *checker) deriveAcceptance() map[string]any {
	if ch.Book == nil {
		return ch.deriveServed()
	}
	milestones := ch.form.milestonesOfPart(ch.Book, ch.Paid+1)
	booked := summarizeAcceptances(ch.Book.Number, milestones)
	if !ch.form.Has(UnnumberedAcceptances) {
		booked.Part = ch.Paid + 1
	}
	booked.Said = slicex.Map(ch.Opinions[ch.Paid+1], func(opinion purchases.Opinion) string { return opinion.Public })
	return withText(map[string]any{"booked": booked, "pay_by": earliestPayDay(milestones)}, "served", ch.Served)
}

func (ch *checker) checkAcceptanceItems() {
	if len(ch.form.Checked) == 0 {
		ch.Block("form.required", "checked", "请按合同逐项填写验收结果")
	}
	ch.checkUniqueNames("checked", len(ch.form.Checked), func(i int) string { return ch.form.Checked[i].Item })
	if len(ch.Accepted) > 0 && !slices.Equal(ch.form.Checked, ch.Accepted) {
		ch.Block("purchase.booked", "checked", "验收结果以合同台账中登记的为准，此处不得另行填写：%s",
			verdictText(ch.Accepted))
	}
	if n := CountRefused(ch.form.Checked); n > 0 {
		ch.Warn("purchase.refused", "checked", "%d 项不合格：整改后再次验收，本期款项暂不支付", n)
	}

	for _, o := range purchases.ListUnheard(ch.Opinions[ch.Paid+1], ch.form.milestonesOfPart(ch.Book, ch.Paid+1)) {
		if o.Objects && len(ch.Accepted) > 0 {
			ch.Warn("purchase.unheard", "checked",
				"合同台账的验收记录未载明社区的意见“%s”。请在支付前核对，须修改的请先冲销该验收记录", o.Text)
		}
	}
}

// terminationDayFromLedger returns the field "terminated_on" with the ledger's day, or nil if the contract
// was not terminated.
func (ch *checker) terminationDayFromLedger() map[string]any {
	if ch.TerminatedOn.IsZero() {
		return nil
	}
	return map[string]any{"terminated_on": ch.TerminatedOn}
}

// checkTermination blocks a termination day that differs from the contract ledger's.
func (ch *checker) checkTermination() {
	if day := ch.form.TerminatedOn; !day.IsZero() && !ch.TerminatedOn.IsZero() && day != ch.TerminatedOn {
		ch.Block("purchase.terminated_on", "terminated_on", "合同台账登记的解除日期为%s，请填写该日期或留空",
			ch.TerminatedOn.Long())
	}
}

// findBarriers returns a warning for each kind of barrier in the need, the qualifications, the factors and
// the last correction.
func (f Form) findBarriers() (found procedure.Findings) {
	scan := func(field, where, text string) {
		for _, b := range barrier.Find(strings.ReplaceAll(text, " ", "")) {
			found.Warn("purchase.barrier", field,
				"%s中的“%s”可能属于%s，会排斥其他供应商。与履行合同无关的，请删除（%s第二十条）",
				where, b.Words, b.What, lawDetail)
		}
	}

	scan("need", "需求", f.Need)
	scan("qualifications", "资格要求", f.Qualifications)
	for _, lot := range f.Lots {
		scan("lots", "采购包的需求", lot.Need)
	}

	for _, c := range f.Criteria {
		scan("criteria", "评审因素", c.Name+"\n"+c.Standard)
	}
	scan("change", "澄清、修改的内容", f.Change)
	return found
}

// doubtUnreviewedBarriers reports each barrier (a condition that may keep suppliers out) that the form adds. It is
// recorded as a doubt if the answer publishes it without a review, and is only a warning if a review follows.
func (ch *checker) doubtUnreviewedBarriers() {
	known := ch.Stored.findBarriers()
	isReviewed := ch.form.findLapse(Invitation.Name, ch.Stored).Reviews
	for _, barrier := range ch.form.findBarriers() {
		if !slices.Contains(known, barrier) {
			barrier.Doubt = !isReviewed
			ch.Findings = append(ch.Findings, barrier)
		}
	}
}

// checkLateBarriers runs doubtUnreviewedBarriers at a stage that may enter scoring rules without a review.
func (ch *checker) checkLateBarriers() {
	if ch.form.Has(LateScoring) {
		ch.doubtUnreviewedBarriers()
	}
}
