package purchase

import (
	"cmp"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/planning"
	"gongzhi/rules"
)

// This file has the checks for the last steps of awarding a contract: the public notice of the result, and the
// signing. The term is the period in which the service is delivered.

const lawContractFirst = lawBuy + "第四十四条、第四十六条：先确定供应商、签订书面合同，再提供服务"

// checkTermAfterNotice blocks a service that begins on or before today or the day notice, on which the purchase is
// announced. It warns if the service begins before the planned signing. chosen holds the days that the user has fixed,
// by step of the plan.
func (ch *checker) checkTermAfterNotice(notice calendar.Date, chosen map[string]calendar.Date) {
	f := ch.form
	notice = calendar.Later(notice, ch.Today)
	followsPastNotice := ch.isFiledAfterInvitation() && f.From.After(f.Start)
	if f.From.IsZero() || followsPastNotice {
		return
	}

	signing := notice
	plan, err := planning.MakePlan(ch.Calendar, planning.Draft{
		Channel: f.Channel,
		Start:   notice,
		Today:   ch.Today,
		Chosen:  chosen,
	}, ch.Pack)
	if err == nil {
		step, _ := plan.Step(Signed)
		signing = step.Day
	}

	switch forecast := ch.forecastSigning(); {
	case !f.From.After(notice):
		ch.Block("purchase.term_early", "from",
			"服务不得在采购前开始（%s）。按日程将于%s签订合同，请将服务期限调整至签订之后", lawContractFirst, signing.Long())
	case f.From.Before(forecast) && signing.Before(forecast):
		ch.Warn("purchase.term_early", "from",
			"如各环节均在期限届满时完成，合同将于%s签订，晚于服务开始日期，届时服务期限须顺延（%s）",
			forecast.Long(), lawContractFirst)
	case f.From.Before(signing):
		ch.Warn("purchase.term_early", "from", "按日程将于%s签订合同，晚于服务开始日期，届时服务期限须顺延（%s）",
			signing.Long(), lawContractFirst)
	}
}

// resultProposals proposes the supplier's address from the single-source notice.
func (ch *checker) resultProposals() map[string]any {
	if ch.form.Channel != rules.SoleSource {
		return nil
	}
	return withText(nil, "awardee.address", ch.form.Sole.Address)
}

// checkResultNotice checks the winner's contact details and its small-firm declaration, which the notice publishes.
func (ch *checker) checkResultNotice() {
	f := ch.form
	ch.checkResultDay()
	ch.checkLength("awardee.address", "地址", f.Awardee.Address, 100)
	ch.checkLength("awardee.phone", "电话", f.Awardee.Phone, 40)
	if oneLine(f.Awardee.Address) == "" && UnderProcurementLaw(f.Channel) {
		ch.Block("purchase.notice_incomplete", "awardee.address",
			"请填写成交供应商的地址，结果公告须写明（%s第四十三条）", lawDetail)
	}

	switch won, found := f.candidateAt(ch.rule, ch.Candidate); {
	case !found:
	case f.isCompetitive() && f.lacksDeclaration(won):
		ch.Block("purchase.declaration", "awardee",
			"%s的《中小企业声明函》须随结果公布，但评审报告中尚未填写。请先在办件页点击「更正」，在其报价中补填（%s第十三条）",
			f.offerLabel(won), lawSmall)
	case strings.TrimSpace(won.Declared) != "":
		ch.Fine("purchase.declaration_file", "awardee",
			"%s的《中小企业声明函》按登记的内容载入公告。原件可一并上传：文件名含“%s”的附件可供公众下载，其他附件不公开",
			f.offerLabel(won), declarationWord)
	}
}

// signatureProposals proposes a contract that is signed today and paid as announced.
func (ch *checker) signatureProposals() map[string]any {
	f, proposed := ch.form, withText(nil, "contract_no", ch.Case)
	won, found := f.winningOffer(ch.rule, ch.Result())
	if !found {
		return proposed
	}
	if f.IsRenewal() {
		won.Price = min(f.Offers[0].Price, f.Budget)
	}
	if !ch.followsReportedResult() {
		proposed = withValue(proposed, "signed_on", ch.Today)
	}
	proposed["pay_within"] = ch.figure("payment")

	// The instalments belong to the term that is proposed with them.
	isStoredTerm := f.From == ch.Stored.From && f.Until == ch.Stored.Until
	if from, until := ch.postponedTerm(Signature.Name); isStoredTerm && !from.IsZero() {
		f.From, f.Until = from, until
	}
	f.proposeAnnouncedPayment(proposed, won.Price)
	return proposed
}

// followsReportedResult reports whether the contract follows a result that an agency announced before today.
func (ch *checker) followsReportedResult() bool {
	result := ch.Result()
	return ch.form.isAnnouncedByAgency(ch.State, result.Place, result.Index) && ch.form.ResultOn.Before(ch.entryDay())
}

// checkSignature checks the signing day, and that the contract matches the announced term and the winning price.
func (ch *checker) checkSignature() {
	f := ch.form
	ch.checkServiceTerm()
	ch.checkSigningDay()
	ch.checkChangedTerm()
	ch.checkYearOfLot()
	ch.checkRenewalContract()
	ch.checkLength("contract_no", "合同编号", f.ContractNo, 60)

	var sum int64
	last := f.From.AddDays(-1)
	for i, p := range f.Parts {
		isPriceWrong := rules.CheckMoney("", p.Price) != nil
		if isPriceWrong {
			ch.Block("purchase.part", CellPath("parts", i, "price"), "第 %d 期的金额须大于 0", i+1)
		}
		isDayWrong := !p.Day.After(last) || p.Day.After(f.Until)
		if isDayWrong {
			ch.Block("purchase.part", CellPath("parts", i, "day"), "第 %d 期的日期须在服务期限内、晚于上一期", i+1)
		}
		if isPriceWrong || isDayWrong {
			return
		}
		sum, last = sum+p.Price, p.Day
	}

	if len(f.Parts) > 0 && last.Before(f.Until) {
		ch.Doubt("purchase.last_part", "parts",
			"最后一期截至%s，但服务期限截至%s，其间的服务将未经验收即付清款项，请对照合同核对（%s第四十五条）",
			last.Long(), f.Until.Long(), lawDetail)
	}

	won, found := f.winningOffer(ch.rule, ch.Result())
	ch.Findings = append(ch.Findings, CheckProviderCode(f.ProviderCode, f.firmOf(won).Code, f)...)
	switch {
	case !found:
		ch.Block("purchase.award", "parts", "尚未确定供应商")
	case f.IsRenewal() && len(f.Parts) == 0:
		ch.Block("purchase.contract", "parts",
			"请填写各期的日期和金额：合计不得超过 %s 元（成交价和本年度预算中的较低者）",
			rules.Yuan(min(won.Price, f.Budget)))
	case sum != won.Price:
		ch.Block("purchase.contract", "parts",
			"各期合计 %s 元，应等于%s的成交价 %s 元：不得改变实质性内容（%s第四十六条）",
			rules.Yuan(sum), f.offerLabel(won), rules.Yuan(won.Price), lawBuy)
	default:
		ch.checkPaymentTerms(sum)
	}
}

// checkSigningDay blocks a contract date (default today) that cannot be true. A date during a suspension, or after the
// service has begun, is recorded as irregular.
func (ch *checker) checkSigningDay() {
	day := cmp.Or(ch.form.SignedOn, ch.Today)
	if why := ch.whyNotSignedOn(day); why != "" {
		ch.Block("purchase.signed_on", "signed_on", "%s", why)
		return
	}

	if ch.form.SignedOn.IsZero() && ch.followsReportedResult() {
		ch.Warn("purchase.signed_on", "signed_on", "请填写合同上的签订日期，未填写的按今日登记")
	}
	for _, hold := range ch.Holds {
		if hold.Includes(day) {
			ch.Irregular(purchases.CodeSignedOnHold, "signed_on",
				"合同于%s签订，而%s至%s因质疑、投诉应暂停签订（%s第五十四条）。支付前须经街道负责人复核",
				day.Long(), hold.From.Long(), hold.Until.Long(), lawDetail)
			break
		}
	}
	ch.checkServiceFollows(day)
}

// whyNotSignedOn returns why the contract cannot have been signed on a day, or "" if it can.
func (ch *checker) whyNotSignedOn(day calendar.Date) string {
	announced := ch.Days[Result]
	if !ch.ResultPlacedOn.IsZero() && ch.ResultPlacedOn.Before(announced) {
		announced = ch.ResultPlacedOn
	}

	switch cancelled := ch.dayOfCancelledContract(); {
	case day.After(ch.Today):
		return "签订日期不得晚于今日，请在双方签字盖章后登记"
	case day.Before(announced):
		return "签订日期早于结果公告的日期" + announced.Long() + "，请对照合同核对。结果此前已公告的，请先在办件页点击「更正」，改正结果公告的办理日期"
	case !day.After(cancelled):
		return "被撤销的合同于" + cancelled.Long() + "签订，新合同的签订日期应在其后，请对照合同核对"
	case ch.form.IsRenewal() && day.Before(ch.form.Origin.Since):
		return "签订日期早于第一年服务开始的日期" + ch.form.Origin.Since.Long() + "，请对照合同核对"
	}
	return ""
}

// checkServiceFollows records as irregular that the service began before the day of the signing. It blocks such a
// service if it also begins before the announced term, since that is not what was awarded.
func (ch *checker) checkServiceFollows(signed calendar.Date) {
	switch f, announced := ch.form, ch.Stored.From; {
	case f.From.IsZero() || !f.From.Before(signed):
	case f.From.Before(announced) && !f.IsRenewal():
		ch.Block("purchase.term_early", "from",
			"服务开始日期早于签订日期，也早于公告的%s：不得改变实质性内容（%s第四十六条）。请对照合同核对",
			announced.Long(), lawBuy)
	default:
		ch.Irregular(purchases.CodeBegunUnsigned, "from",
			"服务自%s开始，合同于%s才签订（%s）。支付前须经街道负责人复核",
			f.From.Long(), signed.Long(), lawContractFirst)
	}
}

// checkChangedTerm blocks a service term that is longer than announced or starts a year or more late, and warns
// of a shorter one. It records as irregular a shift that the day of the signing does not explain.
func (ch *checker) checkChangedTerm() {
	f, announced := ch.form, ch.Stored
	if (f.From == announced.From && f.Until == announced.Until) || f.From.IsZero() || f.Until.Before(f.From) {
		return
	}

	earliest := calendar.Later(cmp.Or(f.SignedOn, ch.Today), announced.From)
	if !f.From.Before(earliest.AddMonths(12)) { // a whole budget year later: not what was announced and priced
		ch.Block("purchase.term_late", "from",
			"服务自%s起即可开始，所填开始日期为%s，推迟一年以上：不得改变实质性内容（%s第四十六条）。年份有误的请改正；确需推迟的，须按相应年度的预算重新采购",
			earliest.Long(), f.From.Long(), lawBuy)
		return
	}

	if f.From.Year > earliest.Year {
		ch.Warn("purchase.term_late", "from",
			"公告载明服务自 %d 年开始，当前填写为 %d 年：请核对年份，并确认该年度的预算已安排（%s第三十三条）",
			announced.From.Year, f.From.Year, lawBuy)
	}

	end := announced.termEndFrom(f.From)
	sameDays := f.From.AddDays(announced.From.DaysUntil(announced.Until))
	if f.Until.After(end) && f.Until.After(sameDays) {
		ch.Block("purchase.term_longer", "until", "服务期限可以顺延，但不得长于公告的期限：自%s起，最迟至%s（%s第四十六条）",
			f.From.Long(), end.Long(), lawBuy)
		return
	}

	approved := purchases.ApprovedTerms{From: announced.From, Until: announced.Until}
	later := approved.FindLaterEnd(cmp.Or(f.SignedOn, ch.Today), f.From, f.Until)
	ch.Findings = append(ch.Findings, later...)

	switch {
	case f.Until.Before(end) && f.Until.Before(sameDays):
		ch.Warn("purchase.term_shorter", "until",
			"服务期限短于公告的期限，但成交价不变：请确认服务数量未减少，否则请顺延至%s。不顺延的，%s",
			end.Long(), purchases.DescribeConsequence(f))
	case len(later) == 0:
		ch.Fine("purchase.term_moved", "from", "服务期限原定%s至%s，时长不变",
			announced.From.Long(), announced.Until.Long())
	}
}

// checkYearOfLot blocks moving the start of a lot's service into a year in which the buyer's other purchases rule
// out the lot's procurement method. Other purchases are checked against this rule with their filing, but a lot has
// no filing of its own.
func (ch *checker) checkYearOfLot() {
	if !ch.form.IsLot() || ch.form.From.IsZero() || ch.form.From.Year == ch.Stored.From.Year {
		return
	}
	choice, err := ch.allowedChannels()
	if err == nil && len(choice.With) > 0 {
		ch.blockOnRuleError("from", choice.Check(ch.form.Channel), rules.PurchaseLimit, rules.TenderThreshold)
	}
}

// termEndFrom is the last day of a term of the same length, in months and days, that starts on another day.
func (f Form) termEndFrom(from calendar.Date) calendar.Date {
	return purchases.MovedEnd(f.From, f.Until, from)
}
