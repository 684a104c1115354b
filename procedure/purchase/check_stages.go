package purchase

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/planning"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/procedure/slicex"
	"gongzhi/rules"
)

// usualIndustry includes social work and services to residents (工信部联企业〔2011〕300号).
const usualIndustry = "其他未列明行业"

// needProposals proposes the terms of the street's last purchase or else the usual ones, today for the survey, and what
// the communities have said if none of them has asked for anything.
func (k *checker) needProposals() map[string]any {
	proposed := k.LastUsed.Contact.addToProposals(k.scoringToReview(), "contact")
	proposed = withValue(proposed, "qualifications", cmp.Or(k.LastUsed.Qualifications, "无"))
	proposed["survey"], proposed["rhythm"] = k.Today, cmp.Or(k.LastUsed.Rhythm, purchasing.PaidOnce)
	if k.form.isCompetitive() {
		proposed["industry"] = cmp.Or(k.LastUsed.Industry, usualIndustry)
	}
	voices := slices.DeleteFunc(slices.Clone(k.Answers), func(a procedure.TaskAnswer) bool { return a.Stage != Voices.Name })
	asksMore := func(a procedure.TaskAnswer) bool { return a.Answer != procedure.Agree || a.Note != "" }
	if len(voices) > 0 && !slices.ContainsFunc(voices, asksMore) {
		proposed["heard"] = "答复的社区都表示需要这项服务，没有提出修改意见。"
	}
	return proposed
}

// checkPlanFields checks the fields that the need and a restart can both change: money, need, term, method, reserved share and scoring.
func (k *checker) checkPlanFields() {
	k.checkRefiledFields()
	k.checkSurveyIsPast()
	k.checkCeilingAgainstBudget()
	k.RequireText("need", "需求", k.form.Need, 5000)
	k.checkServiceTerm()
	k.checkTermAfterNotice(k.form.Start, nil)
	k.checkProcurementMethod()
	k.checkReserve()
	k.checkAnnouncedPayment()
	if !k.form.Has(LateScoring) {
		k.checkScoringToPublish()
	}
}

// checkNeed checks the need and its market survey. A survey from the last year may be reused.
func (k *checker) checkNeed() {
	k.checkPlanFields()
	k.RequireText("heard", "意见采纳情况", k.form.Heard, 2000)
	f := k.form
	switch first := k.Today.AddMonths(-int(k.figure("survey"))); {
	case f.Survey.IsZero():
		k.Block("form.required", "survey", "请填写需求调查的日期（%s）", k.legalArticleOfFigure("survey_asked"))
	case f.Survey.Before(first):
		k.Block("purchase.survey", "survey", "%s以前的需求调查不能再用（%s）", first.Long(), k.legalArticleOfFigure("survey"))
	}
	if n := int64(len(f.Asked)); n < k.figure("survey_asked") {
		k.Block("purchase.asked", "asked", "至少调查 %d 家供应商，现在 %d 家（%s）", k.figure("survey_asked"), n, k.legalArticleOfFigure("survey_asked"))
	}
	k.checkCommonTerms()
}

func (k *checker) checkSurveyIsPast() {
	if k.form.Survey.After(k.Today) {
		k.Block("purchase.survey", "survey", "需求调查的日期不能晚于今天")
	}
}

// currentPlan returns the schedule from the notice day, or else today, and whether it could be made. chosen fixes days by step.
func (k *checker) currentPlan(chosen map[string]calendar.Date) (procedure.DayPlan, bool) {
	start := cmp.Or(k.Days[Start], k.Today)
	p, err := planning.MakePlan(k.Calendar, planning.Draft{Channel: k.form.Channel, Start: start, Today: k.Today, Chosen: chosen}, k.Pack)
	return p, err == nil
}

// invitationProposals proposes the safe opening day, the previous round's scoring rules, and the usual contacts and place.
func (k *checker) invitationProposals() map[string]any {
	proposed := k.scoringProposals()
	if day := k.safeOpeningDay(cmp.Or(k.Days[Start], k.Today)); !day.IsZero() {
		proposed["open"], proposed["open_at"] = day, usualHour
	}
	if k.form.Channel == rules.SoleSource {
		proposed = k.LastUsed.Finance.addToProposals(proposed, "finance")
	}
	if k.form.Deposit > 0 {
		proposed = withText(proposed, "deposit_account", k.LastUsed.DepositAccount)
	}
	return withText(k.LastUsed.Contact.addToProposals(proposed, "contact"), "place", cmp.Or(k.LastUsed.Place, k.form.Contact.Address))
}

// deriveInvitation returns the fields stored with an invitation: closing hour, deduction for consortia and community names.
// It clears what an earlier round has recorded, which stays in that round's events.
func (k *checker) deriveInvitation() map[string]any {
	derived := withText(k.deriveTerms(k.rule.ConsortiumLeast), "served", k.Served)
	return withValue(withRoundCleared(derived), "bidders", nil)
}

// deriveTerms normalises the closing hour in k.form. It returns the fields to store: that hour, and the price deduction for consortia if
// one applies and the form lacks it. usualRate is the deduction to use if the stored form has none either.
func (k *checker) deriveTerms(usualRate int64) map[string]any {
	if hour, ok := parseHour(k.form.OpenAt); ok {
		k.form.OpenAt = hour
	}
	derived := withText(nil, "open_at", k.form.OpenAt)
	if rate := k.consortiumRateToPublish(usualRate); rate > 0 && rate != k.form.ConsortiumDeduction {
		return withValue(derived, "consortium_deduction", rate)
	}
	return derived
}

// checkInvitation checks what the notice publishes: the time for offers, the scoring rules and the term of the service.
func (k *checker) checkInvitation() {
	k.checkCeilingAgainstBudget()
	k.checkClosing()
	k.checkScoringToPublish()
	k.checkServiceTerm()
	k.checkTermAfterNotice(k.Today, map[string]calendar.Date{Open: k.form.Open})
	k.checkLots()
	k.checkRenewals()
	k.checkNoticeFields()
	k.doubtUnreviewedBarriers()
	k.warnOfLapse(Invitation)
}

// checkClosing checks that the closing day and hour leave suppliers the legal time for their offers.
func (k *checker) checkClosing() {
	p, ok := k.currentPlan(map[string]calendar.Date{Open: k.form.Open})
	if !ok {
		k.Block("purchase.open", "open", "请填写开标日期")
		return
	}
	step, _ := p.Step(Open)
	k.checkClosingHour(step.Earliest)
	for _, f := range p.Findings {
		if f.Field == Open {
			k.Findings = append(k.Findings, f)
		}
	}
}

// deriveChange returns the fields to store with a correction of the invitation: the closing hour (the published one if none is
// entered), the corrected text of the requirements, and the deduction for consortia, for which it assumes no default.
func (k *checker) deriveChange() map[string]any {
	k.form.OpenAt = cmp.Or(k.form.OpenAt, k.Stored.OpenAt)
	if !k.form.Has(ChangeRewritesNeed) {
		return k.keepReviewedScoring(k.deriveTerms(0))
	}
	need, _ := k.form.correctedNeed(k.Today)
	return withText(k.deriveTerms(0), "need", need)
}

// checkChange checks a correction of the invitation: its text, the closing time and the scoring rules.
func (k *checker) checkChange() {
	k.checkCeilingAgainstBudget()
	k.RequireText("change", "澄清、修改的内容", k.form.Change, 2000)
	k.checkClosingNotEarlier()
	k.checkClosing()
	if k.form.hasOwnScoring() || k.ScoringPublished {
		k.checkScoringToPublish()
	}
	k.checkScoringAsReviewed()
	k.checkLateChange()
	k.checkNoticeFields()
	if !k.form.Has(ChangeRewritesNeed) {
		k.checkClarification()
		return
	}
	k.doubtUnreviewedBarriers()
	if _, whyNot := k.form.correctedNeed(k.Today); whyNot != "" {
		k.Warn("purchase.change_need", "change_was", "%s", whyNot)
	}
}

// checkLateChange blocks a correction that comes too close to the opening unless it postpones the opening.
func (k *checker) checkLateChange() {
	fits := func(open calendar.Date) bool {
		p, _ := k.currentPlan(map[string]calendar.Date{Open: open})
		s, there := p.Step("clarify")
		return !there || !s.Day.Before(k.Today)
	}
	if k.form.Open.IsZero() || fits(k.form.Open) {
		return
	}
	day := calendar.Later(k.form.Open, k.Today)
	for !fits(day) || !k.Calendar.IsWorkday(day) {
		day = day.AddDays(1)
	}
	k.Block("purchase.late_change", "open", "离响应截止太近：截止日期至少顺延到%s（%s）", day.Long(), k.legalArticleOfFigure(planning.ChangeFigure(k.form.Channel)))
}

func errorMessage(err error) string {
	if refusal := procedure.AsError(err); refusal != nil {
		return refusal.Message
	}
	return err.Error()
}

// checkUniqueNames blocks blank and repeated names in a list of n rows. name returns the name of a row.
func (k *checker) checkUniqueNames(field string, n int, name func(int) string) {
	seen := map[string]bool{}
	for i := range n {
		if at := strings.TrimSpace(name(i)); at == "" || seen[at] {
			k.Block("purchase.name", field, "第 %d 项没有写名称，或者写了两次", i+1)
		} else {
			seen[at] = true
		}
	}
}

// restartProposals suggests the day of the notice, the scoring rules that a new method needs, and a reason for
// reserving no share for small firms if too few of them bid in the previous round.
func (k *checker) restartProposals() (proposed map[string]any) {
	if !k.form.Has(LateScoring) {
		proposed = k.scoringToReview()
	}
	if f := k.form; f.Reserve == KeptOpen && strings.TrimSpace(f.KeptWhy) == "" && f.hadTooFewForReserve(k.rule) {
		proposed = withValue(proposed, "kept_why", "上一次采购符合要求的供应商太少")
	}
	return withValue(proposed, "start", k.Today)
}

func (k *checker) checkNewRoundForm() {
	k.checkPlanFields()
	if k.form.Reserve == KeptWhole && k.Stored.Reserve == KeptWhole && k.Stored.hadTooFewForReserve(k.rule) {
		k.blockOnRuleError("reserve", k.rule.CheckReserved(k.Stored.countQualified()))
	}
	if k.form.Start.Before(k.Today) {
		k.Block("purchase.start", "start", "重新发布采购公告的日期不能早于今天")
	}
	k.checkCommonTerms()
	k.checkLateBarriers()
	k.warnOfLapse(Again)
}

// loadBook sets c.Book to the contract's ledger state, c.TerminatedOn to its end, and c.Accepted to the verdicts on the first unpaid part.
func (i intake) loadBook(ctx context.Context, f Form, c *Context) (err error) {
	if c.Book, err = i.ContractBook(ctx, c.Case); err != nil || c.Book == nil {
		return err
	}
	c.Accepted, c.TerminatedOn = CollectVerdicts(f.milestonesOfPart(c.Book, c.Paid+1)), c.Book.TerminatedOn
	return nil
}

// acceptanceProposals proposes the ledger's verdicts as the acceptance items, if the form has none.
func (k *checker) acceptanceProposals() map[string]any {
	if len(k.form.Checked) > 0 || len(k.Accepted) == 0 {
		return nil
	}
	return map[string]any{"checked": k.Accepted}
}

// deriveAcceptance takes the details of the acceptance and the last day for paying from the ledger.
func (k *checker) deriveAcceptance() map[string]any {
	if k.Book == nil {
		return k.deriveServed()
	}
	milestones := k.form.milestonesOfPart(k.Book, k.Paid+1)
	booked := summarizeAcceptances(k.Book.Number, milestones)
	if !k.form.Has(UnnumberedAcceptances) {
		booked.Part = k.Paid + 1
	}
	booked.Said = slicex.Map(k.Opinions[k.Paid+1], func(opinion purchasing.Opinion) string { return opinion.Public })
	return withText(map[string]any{"booked": booked, "pay_by": earliestPayDay(milestones)}, "served", k.Served)
}

func (k *checker) checkAcceptanceItems() {
	if len(k.form.Checked) == 0 {
		k.Block("form.required", "checked", "请按合同逐项填写验收结果")
	}
	k.checkUniqueNames("checked", len(k.form.Checked), func(i int) string { return k.form.Checked[i].Item })
	if len(k.Accepted) > 0 && !slices.Equal(k.form.Checked, k.Accepted) {
		k.Block("purchase.booked", "checked", "验收结果以合同里登记的为准，这里不能另外填写：%s", verdictText(k.Accepted))
	}
	if n := CountRefused(k.form.Checked); n > 0 {
		k.Warn("purchase.refused", "checked", "%d 项不合格：整改后再次验收，本期款项暂不支付", n)
	}
	for _, o := range purchasing.ListUnheard(k.Opinions[k.Paid+1], k.form.milestonesOfPart(k.Book, k.Paid+1)) {
		if o.Objects && len(k.Accepted) > 0 {
			k.Warn("purchase.unheard", "checked", "合同里的验收没有记下社区的意见“%s”：支付以前请核对，须改的先冲销那次验收", o.Text)
		}
	}
}

// terminationDayFromLedger returns the field "terminated_on" with the ledger's day, or nil if the contract was not terminated.
func (k *checker) terminationDayFromLedger() map[string]any {
	if k.TerminatedOn.IsZero() {
		return nil
	}
	return map[string]any{"terminated_on": k.TerminatedOn}
}

// checkTermination blocks a termination day that differs from the contract ledger's.
func (k *checker) checkTermination() {
	if day := k.form.TerminatedOn; !day.IsZero() && !k.TerminatedOn.IsZero() && day != k.TerminatedOn {
		k.Block("purchase.terminated_on", "terminated_on", "合同里登记的解除日期是%s：请填写这一天，或者留空", k.TerminatedOn.Long())
	}
}
