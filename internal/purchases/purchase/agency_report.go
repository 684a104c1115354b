package purchase

import (
	"cmp"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/planning"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// An agency often finishes a tender before the buyer enters it. One task then takes everything from the agency's
// report. The workflow records the invitation, the opening, the evaluation and the result on the days of that report,
// without tasks of their own. The report comes in place of an invitation, so it never meets offers on this platform.

// The answers that lead from the invitation to AgencyReport, and back.
const (
	ByReport   procedure.Answer = "by_report"
	Unfinished procedure.Answer = "unfinished"
)

// AgencyReport takes a finished tender from the report of its agency.
var AgencyReport = procedure.Stage{
	Name:             "agency_report",
	Title:            "登记代理结果",
	Segment:          "采购",
	Does:             "按代理机构的报告登记日期、供应商、报价和总分",
	Shows:            []string{"start", "budget", "ceiling"},
	AbsentIn:         NoAgencyReport,
	Seat:             buyer,
	EscalateTo:       head,
	AwaitsCorrection: true,
	NoEarlierDay:     true,
	Basis:            newBasis(lawDetail+"第四十三条：代理机构将评审报告送交采购人", rules.TextRead),
	Undated:          "收到代理机构的报告后登记",
	Editing: procedure.Editing{
		EditsForm: true,
		Asks: []string{
			"open", "open_at", "place", "sole", "sole_experts", "finance", "bidders", "offers", "judges", "meeting",
			"tie_by", "tie_note", "result_on", "awardee",
		},
		Anew:   true,
		Writes: []string{"start", "from", "until", "contact"},
	},
	Options: []procedure.Option{
		{
			Answer: procedure.Submit,
			Label:  "登记代理结果",
			Said:   "已登记",
			Effect: procedure.Forward,
			After:  "系统按实际日期记录公告、开标和评审，随后由街道负责人确定供应商",
		},
		{
			Answer:    Unfinished,
			Label:     "尚未办完，逐项办理",
			Said:      "逐项办理",
			Effect:    procedure.Forward,
			SkipsForm: true,
			Then:      []string{Start},
		},
	},
}

// MayBeReported reports whether the buyer can enter the tender from an agency's report. Each lot has a result of its
// own, so a divided purchase is entered step by step.
func (f Facts) MayBeReported() bool {
	return f.Agency && f.Lots == 0 && f.Lot == 0 && !f.Has(NoAgencyReport)
}

// agencyReportProposals proposes the usual hour, the agency's address, and an evaluation on the day of the opening.
func (ch *checker) agencyReportProposals() map[string]any {
	proposed := withText(withValue(ch.resultProposals(), "open_at", usualHour), "place", ch.form.Agency.Address)
	if !ch.form.Open.IsZero() {
		proposed["meeting.day"] = ch.form.Open
	}
	if ch.form.Channel == rules.SoleSource {
		proposed = ch.LastUsed.Finance.addToProposals(proposed, "finance")
	}
	return proposed
}

// deriveAgencyReport completes ch.form, and returns the fields to store. It clears what an earlier round has left.
func (ch *checker) deriveAgencyReport() map[string]any {
	derived := withRoundCleared(withText(ch.deriveTerms(ch.rule.ConsortiumLeast), "served", ch.Served))
	for _, field := range AgencyReport.Asks {
		if derived[field] == nil {
			delete(derived, field)
		}
	}

	f := &ch.form
	f.Sheets, f.Signs = nil, nil
	f.Withdrawn, f.Ranking = nil, ""
	f.Meeting.Day = cmp.Or(f.Meeting.Day, f.Open)
	ch.completeReportedBidders()
	if f.LeftOver = ch.isLeftOver(); f.LeftOver {
		derived["left_over"] = true
	}
	if len(f.Bidders) > 0 {
		derived["bidders"] = f.Bidders
	}

	if !ch.hasEnoughQualified() { // nothing was evaluated
		f.Offers = nil
		return withValue(derived, "offers", nil)
	}

	ch.ScoringPublished = true // the agency has published the rules that were reviewed
	_, report := completeReport(*f, ch.Context)
	derived["meeting"], derived["ranking"] = f.Meeting, report["ranking"]
	return derived
}

// completeReportedBidders lists the suppliers of the offers as qualified bidders if the form names no bidder. Where
// prices are not negotiated, a bidder's price at the opening is that of its offer, and follows its correction.
func (ch *checker) completeReportedBidders() {
	f := &ch.form
	if len(f.Bidders) == 0 {
		for _, o := range f.Offers {
			f.Bidders = append(f.Bidders, Bidder{Name: o.Name, Code: o.Code, Passed: true})
		}
	}

	ch.completeBidders()
	for _, o := range f.Offers {
		at := identity.Firm{Name: o.Name, Code: o.Code}.Find(f.bidderFirms())
		if len(at) != 1 || !priceIsFinal(f.Channel) {
			continue
		}
		if bidder := &f.Bidders[at[0]]; bidder.Price == 0 || (ch.IsRecheck && o.Correction == "") {
			bidder.Price = o.Price
		}
	}
	f.Bidders = ch.withoutUnopenedPrices()
}

func (ch *checker) hasEnoughQualified() bool {
	return ch.form.checkEnoughSuppliers(ch.rule, ch.Pack, ch.form.countQualified()) == nil
}

// checkAgencyReport applies the checks of the steps that the report stands for.
func (ch *checker) checkAgencyReport() {
	if !ch.form.hasAgency() {
		ch.Block("purchase.agency", "", "本项目未委托代理机构，请逐项办理")
	}
	ch.checkServiceTerm()
	ch.checkNoticeFields()
	if ch.checkReportedDays() {
		ch.listEarlyInvitation(ch.form.Start)
		ch.listShortBidding()
		ch.checkOpening()
	}
	if ch.hasEnoughQualified() {
		ch.checkEvaluation()
	}
	ch.checkReportedResult()
}

// checkAgencyAsOutsider keeps the agency out of the bidders and the committee.
func (ch *checker) checkAgencyAsOutsider() {
	ch.blockAgencyAsQualifiedBidder()
	ch.checkNoAgencyStaffOnCommittee()
}

// checkReportedDays blocks days that cannot be those of a finished tender, and reports whether it blocked nothing.
func (ch *checker) checkReportedDays() bool {
	f := ch.form
	switch {
	case !planning.IsPlannable(f.Start):
		ch.Block("purchase.start", "start", "请填写采购公告发布日期")
	case !planning.IsPlannable(f.Open):
		ch.Block("purchase.open", "open", "请填写开标日期")
	case f.OpenAt != "" && !ch.checkHour("open_at", f.OpenAt):
	case f.Open.Before(f.Start):
		ch.Block("purchase.open", "open", "开标日期不得早于采购公告发布日期（%s），请核对这两个日期", f.Start.Long())
	case !ch.haveOffersClosed():
		ch.Block("purchase.open_early", "open", "响应尚未截止。代理机构尚未办完的，请选择「尚未办完，逐项办理」")
	case ch.precedesLastRound():
		ch.blockStartInLastRound()
	case !f.From.After(f.Start):
		ch.Block("purchase.term_early", "from", "服务不得在采购前开始（%s），请核对服务开始日期", lawContractFirst)
	default:
		ch.Fine(codeRealDay, "start", "采购公告按%s发布登记，与实际不符的请修改", f.Start.Long())
		return true
	}
	return false
}

// listShortBidding lists a reported tender that has left suppliers less than the legal time.
func (ch *checker) listShortBidding() {
	f := ch.form
	draft := planning.Draft{Channel: f.Channel, Start: f.Start, Chosen: map[string]calendar.Date{Open: f.Open}}
	plan, err := planning.MakePlan(ch.Calendar, draft, ch.Pack)
	ch.blockOnRuleError("open", err)
	for _, found := range plan.Findings {
		if found.Field == Open && found.Level == procedure.Block {
			ch.listShortPeriod(found)
		}
	}
}

// checkReportedResult checks the day of the result and its winner's address. Without that day, the result is announced
// in its own task.
func (ch *checker) checkReportedResult() {
	f := ch.form
	switch {
	case f.ResultOn.IsZero():
	case f.ResultOn.After(ch.Today):
		ch.Block("purchase.result_on", "result_on", "结果公告日期不得晚于今日，尚未公告的无需填写")
	case f.ResultOn.Before(f.Meeting.Day):
		ch.Block("purchase.result_on", "result_on", "结果公告日期不得早于评审日期（%s）", f.Meeting.Day.Long())
	case !ch.hasEnoughQualified() || f.hasFailed(ch.rule, ch.Pack):
		ch.Block(rules.CodeSuppliers, "result_on",
			"有效响应不足，不能成交。请核对供应商和报价；确已废标的，请清空结果公告日期；代理机构仍已定标的，请书面报告财政部门")
	default:
		ch.checkLength("awardee.address", "地址", f.Awardee.Address, 100)
		if oneLine(f.Awardee.Address) == "" && UnderProcurementLaw(f.Channel) {
			ch.Block("purchase.notice_incomplete", "awardee.address",
				"请填写成交供应商的地址，结果公告须写明（%s第四十三条）", lawDetail)
		}
	}
}

// noticeProposals proposes for the result's own task the address that a report has given for the first candidate.
func (ch *checker) noticeProposals() map[string]any {
	if ch.reportedResultDay().IsZero() {
		return ch.resultProposals()
	}
	awardee := ch.Stored.Awardee
	return withText(withText(nil, "awardee.address", awardee.Address), "awardee.phone", awardee.Phone)
}

// reportedResultDay returns the day on which a report says that the present candidate was announced, or zero.
func (ch *checker) reportedResultDay() calendar.Date {
	if ch.Candidate != 1 || !ch.isRoundReported() {
		return calendar.Date{}
	}
	return ch.Stored.ResultOn
}
