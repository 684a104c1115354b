package contracts

import (
	"cmp"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// A bank sends a payment back (退票) if it cannot credit the account. The payer reports that with the bank's slip, and
// the head's approval reverses the payment. Without that second person, a payer could have the same work paid twice.

// BankReturn reports that the bank has sent a payment back.
type BankReturn struct {
	Seq  int           `json:"seq"` // of the payment
	Day  calendar.Date `json:"day"`
	Why  string        `json:"why"`
	Slip string        `json:"slip"` // the id of an attachment
}

// Returnable reports whether an entry is a payment that stands, and whose return nobody has reported yet.
func (b *Book) Returnable(seq int) bool {
	_, isReported := b.FindBankReturn(seq)
	return b.Undoable(seq) && b.Entries[seq-1].Payment != nil && !isReported
}

// FindBankReturn returns the report that the payment seq has come back, unless that was withdrawn or rejected.
func (b *Book) FindBankReturn(seq int) (_ Entry, isReported bool) {
	for _, e := range b.Entries {
		if e.BankReturn != nil && e.BankReturn.Seq == seq && !b.Undone(e.Seq) && !b.isRefused(e.Seq) {
			return e, true
		}
	}
	return Entry{}, false
}

// IsReturned reports whether the payment seq has come back, and the head has confirmed that.
func (b *Book) IsReturned(seq int) bool {
	_, isReported := b.FindBankReturn(seq)
	return isReported && b.Undone(seq)
}

// findConfirmedReturn returns the return that e approves, or nil.
func (b *Book) findConfirmedReturn(e Entry) *BankReturn {
	if e.Review == nil || !e.Review.Approved || !b.HasEntry(e.Review.Seq) {
		return nil
	}
	return b.Entries[e.Review.Seq-1].BankReturn
}

// findAffected is Subject, but for the confirmation of a return it returns the payment.
func (b *Book) findAffected(e Entry) Entry {
	if r := b.findConfirmedReturn(e); r != nil {
		return b.Entries[r.Seq-1]
	}
	return b.Subject(e)
}

func (b *Book) awaitsReviewOfBankReturn() bool {
	return slices.ContainsFunc(b.Entries, func(e Entry) bool { return e.BankReturn != nil && b.AwaitsReview(e.Seq) })
}

func (ch checker) checkBankReturn(r BankReturn) error {
	if !ch.Returnable(r.Seq) {
		return conflictf(CodeEntry, "第 %d 笔不是支付记录，或已冲销、已登记退票。请刷新页面。", r.Seq)
	}
	if isBlank(r.Why) {
		return invalidf(CodeEntry, "请写明退票原因。")
	}
	if paidOn := ch.Entries[r.Seq-1].Payment.Day; r.Day.Valid() && r.Day.Before(paidOn) {
		return invalidf(CodeDay, "退票日期不得早于支付日期%s。", paidOn.Long())
	}
	return cmp.Or(checkPastDay(r.Day, ch.today), ch.checkNothingRecovered(r.Seq))
}

// checkNothingRecovered refuses the return of a payment after which an overpayment has come back or was written off.
// The provider cannot have been overpaid with money that never arrived.
func (ch checker) checkNothingRecovered(payment int) error {
	for _, e := range ch.EntriesInForce() {
		if e.Seq > payment && ch.recovers(e) {
			return conflictf(CodeEntry, "第 %d 笔%s以该笔款项已到账为前提。确已退票的，请先冲销第 %d 笔。",
				e.Seq, ch.EntryTitle(e), e.Seq)
		}
	}
	return nil
}

// markBankReturn marks a report for the head's review, and for the auditors' list.
func (b *Book) markBankReturn(e *Entry) {
	paid := b.Entries[e.BankReturn.Seq-1].Payment
	e.Pending, e.Demands = true, "复核同意后，该笔款项不再计为已支付。"
	e.Warnings.Doubt(CodeBankReturn, "", "%s支付的 %s 元（凭证 %s）报称被银行退回，请对照退票回单核对",
		paid.Day.Long(), rules.Yuan(paid.Fen), paid.Voucher)
}

// applyBankReturn reverses a returned payment under the number seq of the review. If it was in time, the buyer has the
// contract's period of payment again, from the day of the return. That gives no more time for anything else that is
// owed for the milestone. A late payment stays late, and keeps its deadline.
func (b *Book) applyBankReturn(seq int, r BankReturn) {
	payment := b.Entries[r.Seq-1]
	milestone := payment.Payment.Milestone
	stage := b.Stages[milestone-1]

	wasLate := slices.ContainsFunc(b.missed, func(m missedDay) bool { return m.seq == r.Seq })
	if !wasLate {
		day := b.lastDayToRepeat(r)
		if !stage.PayBy.IsZero() && stage.PayBy.Before(day) {
			day = stage.PayBy
		}
		b.payAgainBy[milestone] = day

		isMet := func(k KeptDay) bool { return k.Milestone == milestone && k.Fen <= stage.Paid }
		b.kept = slices.DeleteFunc(b.kept, isMet)
	}

	b.reverse(seq, payment)
}

func (b *Book) lastDayToRepeat(r BankReturn) calendar.Date {
	return b.lastDayFor(r.Day.AddDays(b.PayWithin))
}

// IsSealedAgainst reports whether a return has reopened an archived book, and e is not needed to pay again. Such a book
// takes only further returns, budget, payments and the recovery of overpayments, with their reviews and reversals.
func (b *Book) IsSealedAgainst(e Entry) bool {
	for _, reopening := range slices.Backward(b.Entries) {
		if reopening.Reopens {
			s := b.Subject(e)
			isNeeded := s.BankReturn != nil || s.Fund != nil || s.Payment != nil || s.Review != nil ||
				s.Return != nil || s.WriteOff != nil
			return !isNeeded || (e.Undo != nil && e.Undo.Seq < reopening.Seq)
		}
	}
	return false
}

func (b *Book) describeBankReturn(r BankReturn) string {
	paid := b.Entries[r.Seq-1].Payment
	return fmt.Sprintf("%s银行退回第 %d 笔支付 %s 元（凭证 %s）：%s",
		r.Day.Long(), r.Seq, rules.Yuan(paid.Fen), paid.Voucher, procedure.FullStop(r.Why))
}
