package contracts

import (
	"cmp"
	"slices"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// This file fixes the final sum that a contract's provider gets, and works out the overpayment that the provider must
// return if more was paid. Amounts are in fen (0.01 yuan).

// closing fixes what the provider gets in all. The settlement of a grant sets it, and so does a termination.
type closing struct {
	seq    int
	day    calendar.Date
	total  int64
	payBy  calendar.Date // deadline of the remaining payment or the repayment
	before []Stage       // the milestones until then, for a reversal
}

// fixFinalSum sets the total that the provider is paid, and stops the items that were not accepted.
func (b *Book) fixFinalSum(seq int, day calendar.Date, total int64, payBy calendar.Date) {
	b.closing = &closing{seq: seq, day: day, total: total, payBy: payBy, before: slices.Clone(b.Stages)}
	for i := range b.Stages {
		b.Stages[i].Items = slices.Clone(b.Stages[i].Items)
		for j := range b.Stages[i].Items {
			if item := &b.Stages[i].Items[j]; item.awaitsAcceptance() {
				b.post(seq, Open, Claim, item.Fen)
				item.Verdict = Stopped
			}
		}
	}
}

// Return is a repayment of an overpayment. It goes back to its source and cannot be spent again under this contract.
type Return struct {
	Fen     int64         `json:"fen"`
	Day     calendar.Date `json:"day"`
	Voucher string        `json:"voucher" minLength:"1" maxLength:"60" doc:"收款凭证号"`
}

// Overpayment returns what must still come back: what was paid beyond the final sum, or beyond all that the contract
// can still be worth. It leaves out what has been written off.
func (b *Book) Overpayment() int64 { return b.sumExcess() - b.WrittenOff() }

// sumExcess returns the overpayment together with what has been written off.
func (b *Book) sumExcess() int64 {
	if b.Void || b.Unsettled() {
		return 0
	}
	return max(b.Balances[Paid]-b.entitlement()-b.Balances[Open], 0)
}

// repaymentDeadline returns the last day for returning an overpayment: that of the final sum, or else the payment
// period of the last acceptance, reduction or entry of money already paid.
func (b *Book) repaymentDeadline() (day calendar.Date) {
	if b.closing != nil {
		return b.closing.payBy
	}
	for _, e := range b.EntriesInForce() {
		switch {
		case e.Acceptance != nil:
			day = e.Acceptance.PayBy
		case e.Reduction != nil:
			day = b.lastDayFor(e.Reduction.Signed.AddDays(b.PayWithin))
		case e.AlreadyPaid:
			day = b.lastDayFor(calendar.DateOf(e.At).AddDays(b.PayWithin))
		}
	}
	return day
}

// surplusName returns the Chinese word for the money that the provider must return.
func (b *Book) surplusName() string {
	if b.Channel == rules.Grant {
		return "结余"
	}
	if slices.ContainsFunc(b.Entries, isAlreadyPaid) {
		return "多付款"
	}
	return "预付款"
}

// checkReturn validates a repayment by the provider against the overpayment, written off or not, and the
// days of the payments.
func (ch checker) checkReturn(r Return) error {
	if ch.closing == nil && ch.sumExcess() == 0 {
		return conflictf(CodeEntry,
			"当前不存在应退回的款项：未抵扣的预付款从后续各期扣回，仅不足抵扣或结算、解除后多付的部分须退回。支付登记有误的，可冲销。")
	}

	err := cmp.Or(fromRuleError(rules.CheckMoney("退回金额", r.Fen)), checkPastDay(r.Day, ch.today))
	if err != nil {
		return err
	}
	if isBlank(r.Voucher) {
		return invalidf(CodeEntry, "请填写收款凭证号。")
	}
	if err := ch.checkVoucher(Entry{Return: &r}); err != nil {
		return err
	}
	if back := ch.sumExcess(); r.Fen > back {
		return conflictf(CodeAbove, "退回 %s 元超过须退回的%s %s 元。",
			rules.Yuan(r.Fen), ch.surplusName(), rules.Yuan(back))
	}

	var paid int64 // the sum paid by that day
	for _, e := range ch.EntriesInForce() {
		if e.Payment != nil && !e.Payment.Day.After(r.Day) {
			paid += e.Payment.Fen
		}
	}

	if r.Fen > paid {
		return invalidf(CodeDay, "截至%s仅支付 %s 元，退回日期不得早于支付日期。", r.Day.Long(), rules.Yuan(paid))
	}
	return nil
}

// EntryTitle returns an entry's short Chinese name. Unlike Entry.What, it says what a repayment returns and
// what a review is about.
func (b *Book) EntryTitle(e Entry) string {
	switch {
	case e.Return != nil:
		return "退回" + b.surplusName()
	case b.isReviewOfDay(e):
		return "复核付款期限"
	case e.Review != nil && b.IsAgreement(e.Review.Seq):
		return "复核合同"
	case e.Review != nil && b.Entries[e.Review.Seq-1].IsReviewedByName():
		return "复核" + b.Entries[e.Review.Seq-1].What()
	}
	return e.What()
}

// FreedBudget returns the budget that a termination has freed, with the overpayment that has been returned since.
func (b *Book) FreedBudget() int64 {
	if b.Termination() == nil {
		return 0
	}
	fen := b.Freed
	for _, e := range b.EntriesInForce() {
		if e.Return != nil {
			fen += e.Return.Fen
		}
	}
	return fen
}
