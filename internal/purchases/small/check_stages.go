package small

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file has the checks of a small purchase's later stages, such as the signing, and the values that prefill their
// forms.

// checkPastDay reports whether day is set and not after today, and otherwise adds a blocking finding on field,
// whose label is name.
func (ch *checker) checkPastDay(field, name string, day calendar.Date) bool {
	switch {
	case day.IsZero():
		ch.Block("form.required", field, "请填写%s", name)
	case day.After(ch.Today):
		ch.Block("small.day", field, "%s不得晚于今日", name)
	default:
		return true
	}
	return false
}

// signingDefaults proposes today, the case's number, and the credit code that the supplier had in an earlier purchase.
func (ch *checker) signingDefaults() map[string]any {
	proposed := map[string]any{"signed_on": ch.Today}
	if ch.Case != "" {
		proposed["contract_no"] = ch.Case
	}
	for _, c := range ch.Others {
		if c.ProviderCode != "" && identity.SameName(c.Supplier, ch.form.Supplier) {
			proposed["provider_code"] = c.ProviderCode
		}
	}
	return proposed
}

// checkSigning checks the contract's dates, and blocks moving the start to a year whose total exceeds
// the approved tier.
func (ch *checker) checkSigning() {
	f := ch.form
	ch.checkDates()
	ch.warnOfShorterTerm()
	ch.derivePayDay() // clears that of a signing that was taken back

	ch.Findings = append(ch.Findings, purchase.CheckProviderCode(f.ProviderCode, "", differencesOf(f))...)
	if f.Advance < 0 || f.Advance >= f.Amount {
		ch.Block("purchase.advance", "advance", "预付款须少于合同金额 %s 元，并预留验收后支付的款项",
			rules.Yuan(f.Amount))
	}

	if ch.checkPastDay("signed_on", "签订日期", f.SignedOn) {
		ch.checkOrderOfSigning()
		ch.Findings = append(ch.Findings, ch.storedTerm().FindLaterEnd(f.SignedOn, f.From, f.LastDay())...)
	}

	if f.From.Year == ch.Stored.From.Year {
		return
	}
	moved, err := ch.totalOf(f, f.Amount)

	approved, _ := ch.totalOf(ch.Stored, f.Amount) // it was valid when it was stored
	if err == nil && (moved.overLimit || moved.tier.No > approved.tier.No) {
		ch.Block(rules.CodePurchaseSplit, "from", "如改为 %d 年开始，%s，超出批准的档次。请选择「%s」",
			f.From.Year, moved, revise.Label)
	}
}

// checkOrderOfSigning finds it irregular that a contract was signed before its approval, or after its start.
func (ch *checker) checkOrderOfSigning() {
	f := ch.form
	if f.SignedOn.Before(ch.SignableFrom) {
		ch.Irregular(purchases.CodeSignedUnapproved, "signed_on",
			"合同于%s签订，早于审批手续全部完成之日（%s），须经街道负责人复核后方可支付",
			f.SignedOn.Long(), ch.SignableFrom.Long())
	}
	if !f.From.IsZero() && f.From.Before(f.SignedOn) {
		ch.Irregular(purchases.CodeBegunUnsigned, "from",
			"自%s开始履行，早于合同签订日期（%s），须经街道负责人复核后方可支付", f.From.Long(), f.SignedOn.Long())
	}
}

// derivePayDay copies the day of the next payment from the ledger, or clears it if nothing is due.
func (ch *checker) derivePayDay() {
	ch.derived["pay_by"], ch.derived["pay_step"] = nil, nil
	if ch.Book != nil && !ch.Book.SettleBy.IsZero() {
		ch.derived["pay_by"] = ch.Book.SettleBy
	}
	if ch.Book != nil && ch.Book.SettleStep != "" {
		ch.derived["pay_step"] = ch.Book.SettleStep
	}
}

func (ch *checker) acceptanceDefaults() map[string]any {
	proposed := map[string]any{"final": ch.form.Amount}
	if !ch.Today.Before(ch.form.From) { // nothing can be accepted before it has begun
		proposed["accepted_on"] = ch.Today
	}
	return proposed
}

// farFactor is how many times larger or smaller than the approved amount a final amount must be to look mistyped.
const farFactor = 3

// checkAcceptance checks the acceptance's day and final amount, derives the field variance, and clears fields
// that no longer apply.
func (ch *checker) checkAcceptance() {
	f := ch.form
	for _, field := range Signing.Asks { // left by a signing that was taken back
		ch.derived[field] = nil
	}
	ch.checkMaxLength("own_contract", "书面合同编号", f.OwnContract, 60)

	switch {
	case !ch.checkPastDay("accepted_on", "验收日期", f.AcceptedOn):
	case f.AcceptedOn.Before(f.From):
		ch.Doubt("small.day", "accepted_on", "验收日期早于申请的购买或开始日期（%s），请核对是否已提前交付", f.From.Long())
	case f.AcceptedOn.Before(f.LastDay()):
		ch.Warn("small.unfinished", "accepted_on", "申请的完成日期为%s，提前验收的，须已全部完成", f.LastDay().Long())
	}

	if !ch.checkAmount("final", "实际金额", f.Final) {
		return
	}

	summary := "实际金额与批准金额相同"
	switch {
	case f.Final < f.Amount:
		summary = fmt.Sprintf("实际金额比批准的 %s 元少 %s 元，无需重新审批",
			rules.Yuan(f.Amount), rules.Yuan(f.Amount-f.Final))
	case f.Final > f.Amount:
		summary = ch.checkOverrun()
	}

	if f.Final <= f.Amount {
		ch.derived["why_over"], ch.derived["why_unmet"] = nil, nil
	}
	ch.derived["variance"] = ch.withWarnings(summary)
	if summary != "" {
		ch.Fine("small.variance", "final", "%s", summary)
	}
	if f.Final*farFactor <= f.Amount || f.Final >= f.Amount*farFactor {
		ch.Doubt("small.final_far", "final", "实际金额与批准金额相差较大，请对照发票核对金额位数")
	}
}

// checkOverrun checks a final amount above the approved one, and returns a text that names the approvals needed. If the
// year's total reaches the purchase limit, it blocks the form and returns "".
func (ch *checker) checkOverrun() string {
	f := ch.form
	t, _ := ch.totalOf(f, f.Final) // item and day were valid when they were stored
	if t.overLimit {
		ch.Block("small.limit", "final",
			"%s，达到采购限额 %s，不得按小额采购支付。请按批准的 %s 元结算，其余部分另行办理「政府购买服务」",
			t, ch.Pack.Figures[rules.PurchaseLimit].Text(), rules.Yuan(f.Amount))
		return ""
	}

	ch.checkMaxLength("why_over", "超支的原因", f.WhyOver, 500)
	if !isReason(f.WhyOver) {
		ch.Block("small.why_over", "why_over",
			"实际金额超出批准金额 %s 元，请写明超支的原因（至少 %d 个字），供审批人查阅",
			rules.Yuan(f.Final-f.Amount), shortestReason)
	}

	ch.checkUnmetTier(t.tier)
	for _, q := range f.Quotes {
		if q.Price >= f.Amount && q.Price < f.Final {
			ch.Warn("small.not_lowest", "final", "实际金额高于%s当时的报价 %s 元", q.Name, rules.Yuan(q.Price))
		}
	}

	return fmt.Sprintf("实际金额比批准的 %s 元多 %s 元，须重新审批。%s属于%s：%s", rules.Yuan(f.Amount),
		rules.Yuan(f.Final-f.Amount), t.beforeTier(), t.tier.name(), t.tier.requirementsText(false))
}

// noContract is the message for a final amount that reaches a tier which requires a written contract. A notice
// looks for it in the stored variance, so its words must not change.
const noContract = "须事先签订书面合同，这次没有签订"

// checkUnmetTier requires why_unmet if the purchase lacks the quotes or contract of t, its final amount's tier,
// and else clears it.
func (ch *checker) checkUnmetTier(t Tier) {
	f := ch.form
	var lacks []string
	if have := int64(len(f.Quotes)) + 1; have < t.Quotes && !isReason(f.WhyFew) {
		lacks = append(lacks, fmt.Sprintf("须有 %d 家报价，本次仅 %d 家", t.Quotes, have))
	}
	if t.Contract {
		lacks = append(lacks, noContract)
	}

	departure := t.name() + strings.Join(lacks, "；")
	ch.checkMaxLength("why_unmet", "未比价或未签订合同的理由", f.WhyUnmet, 500)
	switch {
	case len(lacks) == 0:
		ch.derived["why_unmet"] = nil
	case isReason(f.WhyUnmet):
		ch.Warn("small.unmet", "why_unmet", "%s。理由：%s", departure, f.WhyUnmet)
	default:
		ch.Block("small.unmet", "why_unmet",
			"%s：请写明未事先重新报批、未按本档要求办理的理由（至少 %d 个字），供审批人查阅。超出部分尚未购买的，请选择「%s」",
			departure, shortestReason, revise.Label)
	}
}

func (ch *checker) paymentDefaults() map[string]any {
	return map[string]any{"paid_on": ch.Today, "payee": ch.form.Supplier}
}

// shortenAccount keeps only the last four digits of the payee's account, because everybody who sees the
// case reads its form.
func shortenAccount(account string) string {
	const kept = 4
	digits := slices.DeleteFunc([]rune(account), func(r rune) bool { return !unicode.IsDigit(r) })
	if len(digits) > kept {
		return string(digits[len(digits)-kept:])
	}
	return account
}

// doubtPayee doubts a payment that does not name the account to which the supplier was last paid, and one without an
// invoice by somebody who has filed or accepted the purchase.
func (ch *checker) doubtPayee() {
	f := ch.form
	if ch.IsBuyer && len(finance.ParseInvoices(f.Invoice, "")) == 0 {
		ch.Doubt("small.own_payment", "invoice", "付款人同时是申请人或验收人，且未填写发票号码")
	}
	if last := ch.findLastAccount(); last != "" && !identity.SameReference(last, shortenAccount(f.Account)) {
		ch.Doubt("small.account", "account", "收款账号未填写或与该供应商上一次的不同")
	}
}

// findLastAccount returns the account of the latest small purchase from the supplier that names one, or "".
func (ch *checker) findLastAccount() string {
	var last purchases.SmallCase
	for _, c := range ch.Others {
		isNamed := strings.TrimSpace(c.Account) != "" && identity.SameName(c.Supplier, ch.form.Supplier)
		if isNamed && !c.PaidOn.Before(last.PaidOn) {
			last = c
		}
	}
	return shortenAccount(last.Account)
}

// checkOrderOfPayment finds it irregular that the money was paid before its approval, or before the acceptance.
func (ch *checker) checkOrderOfPayment() {
	f := ch.form
	if approved := calendar.Later(ch.Filed, ch.ApprovedOn); f.PaidOn.Before(approved) {
		ch.Irregular("small.day", "paid_on", "支付日期（%s）早于批准日期（%s），属先付款、后审批",
			f.PaidOn.Long(), approved.Long())
	}
	if f.PaidOn.Before(f.AcceptedOn) {
		ch.Irregular("small.prepaid", "paid_on", "支付日期（%s）早于验收日期（%s），属先付款、后验收",
			f.PaidOn.Long(), f.AcceptedOn.Long())
	}
}

func (ch *checker) checkPaymentDayAndVoucher() {
	f := ch.form
	if ch.checkPastDay("paid_on", "支付日期", f.PaidOn) {
		ch.checkOrderOfPayment()
	}

	ch.RequireText("voucher", "凭证号", f.Voucher, 60)
	switch {
	case strings.TrimSpace(f.Voucher) != "" && !strings.ContainsFunc(f.Voucher, unicode.IsDigit):
		ch.Block("small.voucher", "voucher", "“%.60s”中不含编号，请按支付凭证填写", f.Voucher)
	case ch.VoucherIn != "":
		ch.Block("small.voucher_twice", "voucher",
			"凭证 %s 已登记在%s 中，不得重复登记。同一凭证确含多笔款项的，请在凭证号后注明笔次", f.Voucher, ch.VoucherIn)
	}

	ch.Findings = append(ch.Findings,
		purchases.DoubtPayee("small.payee", f.Payee, f.Account, f.Supplier, f.Supplier)...)
	ch.doubtEarlyPayment()
	ch.doubtPayee()
	if short := shortenAccount(f.Account); short != f.Account {
		ch.derived["account"] = short
	}
	ch.Fine("small.payable", "", "应付%s %s 元", f.Supplier, rules.Yuan(f.Final))
}
