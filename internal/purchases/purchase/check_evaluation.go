package purchase

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/evaluation"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file checks the report of the evaluation committee, the panel that scores and ranks the suppliers' offers.

// deriveEvaluation completes the report in ch.form, and returns the fields to store, including how each final
// price was submitted.
func (ch *checker) deriveEvaluation() (derived map[string]any) {
	ch.form, derived = completeReport(ch.form, ch.Context)
	return withText(derived, "final_record", ch.bids().describeFinalPrices())
}

// checkEvaluation checks the report: the committee, the offers against the opening, and the ranking against the
// published scoring rules.
func (ch *checker) checkEvaluation() {
	form := ch.form
	ch.checkMeetingDay()
	ch.checkCommittee()
	ch.checkExpertsAreOutsiders()
	ch.warnOfOutlyingMarks()
	ch.checkLateBarriers()

	undecided := procedure.Block // 财政部令第87号 art. 37
	hasCommitteeGone := ch.IsRecheck || ch.stage == AgencyReport.Name
	if hasCommitteeGone { // nobody is left to decide on a sign
		undecided = procedure.Warn
	}

	ch.Findings = append(ch.Findings, evaluation.CheckSigns(form.Signs, ch.standings(), undecided, "勾选「响应无效」")...)
	if !ch.checkFinalPrices() {
		return
	}

	if len(form.Offers) == 0 && len(form.Judges) == 0 && form.isCompetitive() {
		return // the report is not begun, and is blocked for its committee
	}

	ch.checkReportIsComplete()
	if len(form.Offers) == 0 {
		ch.Warn("purchase.nobody", "offers", "无有效响应，登记后将废标")
		return
	}

	if !ch.requirePrices() {
		return
	}
	ch.checkSoleSupplier("offers", form.countValid(), "仅列出已公示的供应商")
	if !ch.checkOffers() || !ch.checkLowOffers() {
		return
	}

	if err := form.checkEnoughSuppliers(ch.rule, ch.Pack, form.countValid()); err != nil {
		if form.hasFailed(ch.rule, ch.Pack) {
			ch.Warn(rules.CodeSuppliers, "offers", "有效响应不足，送交后本次采购废标。%s", errorMessage(err))
			return
		}
		ch.Warn(rules.CodeSuppliers, "offers", "有效报价仅 %d 家，比选不充分；需要重新询价的，请为全部报价勾选「响应无效」",
			form.countValid())
	}

	ch.checkSizeDeclarations()
	if !ch.checkScoringAsPublished() || !ch.checkTotals() {
		return
	}
	if len(form.Criteria) > 0 && len(form.Sheets) == 0 && isScored(form.Channel) && !form.hasTotals() {
		ch.Block(rules.CodeScoreSheet, "sheets", "请录入每位评审人员对各供应商的评分表")
		return
	}
	if _, err := evaluation.ReadSheets(form.Sheets); err != nil {
		ch.blockOnRuleError(PathOfSheetFault(form.Sheets), err)
		return
	}

	ranked, err := form.Ranked(ch.rule)
	ch.blockOnRuleError("offers", err)
	if err != nil {
		return
	}

	ch.checkTies(ranked)
	first, found := form.candidateAt(ch.rule, 1)
	if found && form.isReserved() && !form.Has(AllDeclareSize) && form.lacksDeclaration(first) {
		row := slices.IndexFunc(form.Offers, func(o Offer) bool { return form.offerLabel(o) == form.offerLabel(first) })
		ch.Block("purchase.declaration", CellPath("offers", row, "declared"),
			"请填写排名第一的%s的《中小企业声明函》，成交后随结果公布（%s第十三条）", first.Name, lawSmall)
	}

	for i := 1; i < len(ranked) && isScored(form.Channel); i++ {
		if a, b := ranked[i-1], ranked[i]; a.TotalShown == b.TotalShown && a.Fen != b.Fen {
			ch.Fine("purchase.close_scores", "ranking",
				"%s和%s均显示为 %s 分，按四舍五入前的得分排名；得分仍相同的，报价低者在前",
				a.Bidder, b.Bidder, a.TotalShown)
		}
	}

	ch.checkLateScoring()
	if want := form.rankingText(ch.rule, ranked); form.Ranking != "" && form.Ranking != want &&
		form.Ranking != ch.Stored.Ranking {
		ch.Block("purchase.ranking", "ranking", "排名与报价和得分不符，应为：%s", strings.ReplaceAll(want, "\n", "；"))
	}
}

// checkCommittee checks the committee's size and its members' conflicts of interest with bidders.
func (ch *checker) checkCommittee() {
	f := ch.form
	var names []string
	codes := map[string]string{} // names by credit code
	for _, b := range f.Bidders {
		for _, firm := range ch.bids().withOnlineOffer(b).firmAndMembers() {
			code, _ := identity.CreditCode(firm.Code)
			names, codes[code] = append(names, firm.Name), firm.Name
		}
	}

	isNamed := len(f.Judges) > 0 &&
		!slices.ContainsFunc(f.judgeNames(), func(name string) bool { return oneLine(name) == "" })
	for _, fault := range ch.rule.CheckCommittee(ch.committeeFor(f.Budget), names) {
		if ch.stage == AgencyReport.Name && isNamed && fault.Code == rules.CodeCommittee && fault.Name == "" {
			ch.Irregular(fault.Code, "judges", "%s", fault.Text)
			continue
		}
		ch.Block(fault.Code, "judges", "%s", fault.Text)
		if len(f.Judges) == 0 { // the share of experts adds nothing to the missing members
			break
		}
	}

	ch.warnOfCommitteeOfLot()
	for _, judge := range f.Judges {
		for _, tie := range judge.Ties {
			code, valid := identity.CreditCode(tie)
			switch {
			case valid && codes[code] != "":
				ch.Block(rules.CodeConflict, "judges", "%s与%s有利害关系，须回避并更换（%s第九条）",
					judge.Name, codes[code], lawDetail)
			case valid && codes[""] != "":
				ch.Warn(rules.CodeConflict, "judges", "%s未登记统一社会信用代码，请核对其是否为与%s有利害关系的单位（代码 %s）",
					codes[""], judge.Name, code)
			}
		}
		at := slices.IndexFunc(ch.Offered, func(o purchases.OpenedOffer) bool {
			return identity.SameName(o.Contact, judge.Name)
		})
		if at >= 0 {
			ch.Warn(rules.CodeConflict, "judges", "%s与%s的联系人同名，如为同一人，须回避并更换（%s第九条）",
				judge.Name, ch.Offered[at].Name, lawDetail)
		}
	}
}

func (ch *checker) committeeFor(budget int64) rules.Committee {
	return rules.Committee{
		Channel:  ch.form.Channel,
		Budget:   budget,
		AtTender: budget >= ch.Pack.Limits().Tender*100,
		Members:  ch.form.Judges,
	}
}

// warnOfCommitteeOfLot warns of a committee that is large enough for its lot, but not for the whole purchase. It does
// not block, because the articles speak of a project and do not mention lots.
func (ch *checker) warnOfCommitteeOfLot() {
	members := int64(len(ch.form.Judges))
	forLot, _ := ch.rule.CommitteeSize(ch.committeeFor(ch.form.Budget))
	forWhole, article := ch.rule.CommitteeSize(ch.committeeFor(ch.WholeBudget))
	if forLot <= members && members < forWhole {
		ch.Warn(rules.CodeCommittee, "judges",
			"按整个项目的预算 %s 元，评审人员应为 %d 人以上单数，当前为 %d 人（%s）。能否按本包预算计算，请向财政部门确认",
			rules.Yuan(ch.WholeBudget), forWhole, members, article)
	}
}

// hasRecordedPrice reports whether the last price of o's bidder is on record, from the opening or from a call
// for final prices.
func (ch *checker) hasRecordedPrice(o Offer) bool {
	matches := identity.Firm{Name: o.Name, Code: o.Code}.Find(ch.form.bidderFirms())
	if len(matches) != 1 { // checkOffers blocks it
		return false
	}
	b := ch.form.Bidders[matches[0]]
	if priceIsFinal(ch.form.Channel) {
		return ch.bids().withOnlineOffer(b).Price > 0
	}
	final, _ := ch.bids().finalPriceOf(b)
	return final > 0
}

// requirePrices blocks offers without a price, and reports whether there is none. A void offer needs only a price
// that is on record.
func (ch *checker) requirePrices() bool {
	var missing []string
	for _, o := range ch.form.Offers {
		if o.Price == 0 && (!o.Void || ch.hasRecordedPrice(o)) {
			missing = append(missing, ch.form.offerLabel(o))
		}
	}

	if len(missing) == 0 {
		return true
	}

	way := "请按开标记录填写"
	if ch.stage == AgencyReport.Name {
		way = "请按代理机构的报告填写"
	} else if isNegotiated(ch.form.Channel) {
		way = "请先「" + FinalCall.Title + "」，由供应商自行在网上提交；当场提交书面报价的，按报价单填写"
	} else if !priceIsFinal(ch.form.Channel) {
		way = "请填写商定的价格"
	}

	level := procedure.Block
	// A report without a committee has not been started. It is already blocked for that, so this is only a hint.
	if len(ch.form.Judges) == 0 && ch.form.isCompetitive() {
		level = procedure.Fine
	}

	ch.Add(level, rules.CodeMoney, "offers", "%s尚未报价：%s", strings.Join(missing, "、"), way)
	return false
}

// checkOffers checks each offer's bidder, price and claimed firm size. It reports whether it blocked nothing.
func (ch *checker) checkOffers() bool {
	f, before := ch.form, len(ch.Findings)
	bidders := f.bidderFirms()
	for _, o := range f.Offers {
		ref := identity.Firm{Name: o.Name, Code: o.Code}
		ch.checkCreditCode("offers", ref)
		matches := ref.Find(bidders)
		at, found := ch.requireSingleMatch("offers", ref, bidders, matches)
		switch {
		case len(matches) > 1:
		case !found || !f.Bidders[at].Passed:
			ch.Block("purchase.unqualified", "offers",
				"%s未通过资格审查，不得作为候选供应商：请从开标时登记合格的供应商中选择", o.Name)
		default:
			ch.checkOffer(o, f.Bidders[at])
			ch.checkSizeClaim(o, f.Bidders[at])
		}
	}

	return !slices.ContainsFunc(ch.Findings[before:], func(found procedure.Finding) bool {
		return found.Level == procedure.Block
	})
}

// checkOffer checks an offer's price against the limit and the price that bidder b submitted.
func (ch *checker) checkOffer(o Offer, b Bidder) {
	f := ch.form
	name := ch.form.offerLabel(o)
	submitted := b.Price
	if at, found := ch.findOnlineOffer("offers", f.firmOf(o)); found {
		submitted = ch.Offered[at].Fen
	} else if sealed := ch.bids().withOnlineOffer(b); b.Code == "" && sealed.Code != "" {
		ch.Block("purchase.code", "offers", "%s的统一社会信用代码为 %s，请据此填写或留空", name, sealed.Code)
	}

	switch {
	case !o.Void && o.Price > f.Limit() && ch.stage == AgencyReport.Name:
		ch.Block(rules.CodeOffer, "offers",
			"%s的%s（%s第六十三条）。请对照报告核对报价、限价和评审结论；代理机构仍按有效响应评审的，请书面报告财政部门",
			name, f.overLimitReason(o.Price), lawTender)
	case !o.Void && o.Price > f.Limit():
		ch.Block(rules.CodeOffer, "offers", "%s的%s：请勾选「响应无效」并写明理由（%s第六十三条）",
			name, f.overLimitReason(o.Price), lawTender)
	}

	switch corrected := correctionGrounds[o.Correction] != ""; {
	case corrected && submitted == o.Price:
		ch.Block("purchase.price", "offers", "%s的报价与递交时的报价相同：请填写修正后的报价，或选择「未修正」", name)
	case submitted == 0 && priceIsFinal(f.Channel):
		ch.Warn("purchase.price_unrecorded", "offers", "开标时未登记%s的报价，系统无法核对：请对照开标记录填写", name)
	case submitted == 0 || submitted == o.Price:
	case !priceIsFinal(f.Channel) && o.Price < submitted: // that is what a final price is for
	case !priceIsFinal(f.Channel):
		ch.Warn("purchase.final_price", "offers", "%s的最后报价为 %s 元，首次报价为 %s 元",
			name, rules.Yuan(o.Price), rules.Yuan(submitted))
	case !corrected || strings.TrimSpace(o.CorrectionNote) == "":
		ch.Block("purchase.price", "offers",
			"%s递交的报价为 %s 元，不得改为 %s 元。文件内容前后不一致的，请选择修正的依据，写明修正方式及供应商确认情况（%s第五十九条）",
			name, rules.Yuan(submitted), rules.Yuan(o.Price), lawTender)
	default:
		ch.Warn("purchase.price_corrected", "offers", "%s的报价由 %s 元修正为 %s 元：%s",
			name, rules.Yuan(submitted), rules.Yuan(o.Price), correctionGrounds[o.Correction])
	}
}

// checkLowOffers blocks the first abnormally low offer that has no explanation, and reports whether it blocked nothing.
func (ch *checker) checkLowOffers() bool {
	low, err := ch.form.lowOffers(ch.rule)
	ch.blockOnRuleError("offers", err)
	if err != nil {
		return false
	}
	for _, l := range low {
		if strings.TrimSpace(ch.form.offerByLabel(l.Bidder).Proof) == "" {
			ch.Block(rules.CodeLowReview, "offers", "%s", l.Text)
			return false
		}
	}
	return true
}

// offerProposals suggests a report row for each qualified bidder that has not withdrawn, with its fixed or final
// price and verdict.
func (ch *checker) offerProposals() []map[string]any {
	offers := []map[string]any{}
	for _, b := range ch.form.Bidders {
		final, left := ch.bids().finalPriceOf(b)
		if !b.Passed || left {
			continue
		}
		known := ch.bids().withOnlineOffer(b)
		offer := map[string]any{"name": b.Name}
		if code := cmp.Or(b.Code, known.Code); code != "" {
			offer["code"] = code
		}
		if known.Price > 0 && priceIsFinal(ch.form.Channel) {
			offer["price"] = known.Price
		} else if final > 0 {
			offer["price"] = final
		}
		ch.proposeSizeAndValidity(offer, known)
		offers = append(offers, offer)
	}
	return offers
}

// evaluationProposals proposes the meeting day, the committee of another lot, the offers, who has withdrawn, and
// the ranking.
func (ch *checker) evaluationProposals() map[string]any {
	f, proposed := completeReport(ch.form, ch.Context)
	proposed["meeting.day"] = ch.usualMeetingDay()
	if len(f.Judges) == 0 && len(ch.SiblingJudges) > 0 {
		proposed["judges"] = ch.SiblingJudges
	}
	if len(f.Offers) == 0 && len(f.Judges) == 0 { // the report is not begun
		delete(proposed, "ranking")
	}

	// A reopened draft has its committee but no offers, because it holds only what was typed.
	areFinalsOpened := len(ch.Finals.Rounds) > 0 && !ch.Finals.Sealed
	if len(f.Offers) == 0 || areFinalsOpened {
		proposed["offers"] = ch.offerProposals()
	}
	if len(f.Offers) > 0 && !priceIsFinal(f.Channel) { // the page takes out the offer of a supplier who withdraws
		proposed["withdrawn"] = ch.labelOmittedBidders()
	}
	return proposed
}

// completeReport fills in what a report need not state: the published scoring rules and the ranking. It returns the
// form with those rules, and the values to store.
func completeReport(f Form, c Context) (Form, map[string]any) {
	rule, _ := rules.NewPurchaseRule(c.Pack.Values()) // Check reports the error
	derived := map[string]any{}
	if c.ScoringPublished && f.isCompetitive() {
		published := c.Stored
		if !published.hasOwnScoring() {
			published = f.withDefaultScoring(rule, c.Pack)
		}
		if f.Deduction == 0 && published.Deduction != 0 {
			f.Deduction, derived["deduction"] = published.Deduction, published.Deduction
		}
		if isScored(f.Channel) && f.Weight == 0 {
			f.Weight, derived["weight"] = published.Weight, published.Weight
		}
		if isScored(f.Channel) && len(f.Criteria) == 0 && len(published.Criteria) > 0 {
			f.Criteria, derived["criteria"] = published.Criteria, published.Criteria
		}
	}

	if f.hasFailed(rule, c.Pack) {
		derived["ranking"] = failedRanking
	} else if ranked, err := f.Ranked(rule); err == nil {
		derived["ranking"] = f.rankingText(rule, ranked)
	}

	return f, derived
}

// failedRanking stands in place of the ranking when too few offers are valid.
const failedRanking = "有效的响应不足，不排名"
