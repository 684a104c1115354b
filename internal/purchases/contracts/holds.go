package contracts

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/record"
)

// Nothing is accepted or paid while a challenge or a complaint holds a contract. The holds are facts of the contract's
// case. This file derives what they mean for its book: later deadlines, and payments that should not have been made.

// Holds are the holds of a contract's case as they are known today. They are never stored with a book, because a letter
// may be entered late, corrected or dismissed. The zero value has none.
type Holds struct {
	All      purchases.Holds
	Calendar *calendar.Calendar
	Today    calendar.Date
}

// postpone returns the last day of the period from start to last, if the days of the holds do not count.
func (h Holds) postpone(start, last calendar.Date) calendar.Date {
	next := h.All.Postpone(start, last, h.Today)
	if next == last {
		return last
	}
	next, _ = h.Calendar.AddWorkdays(next.AddDays(-1), 1)
	return next
}

// UnderHolds returns the book that b's entries give if the days of some holds count for no deadline.
func (b *Book) UnderHolds(holds Holds) *Book {
	if len(holds.All) == 0 {
		return b
	}
	held := fold(b.Entries, holds)
	held.Head, held.Broken = b.Head, b.Broken
	return held
}

// Holds returns the holds that the book is under.
func (b *Book) Holds() Holds { return b.holds }

// applyHolds moves each milestone's day of payment past the holds. It follows the last entry of a fold.
func (b *Book) applyHolds() {
	for i, s := range b.Stages {
		b.Stages[i].PayBy = b.afterHolds(i+1, s.PayBy)
	}
}

// afterHolds returns the day to which holds have moved a milestone's day of payment, or else that day.
func (b *Book) afterHolds(milestone int, day calendar.Date) calendar.Date {
	if len(b.holds.All) == 0 || day.IsZero() {
		return day
	}
	return b.holds.postpone(b.findStartOfPeriod(milestone, day), day)
}

// findStartOfPeriod returns the day from which the period runs that has a milestone paid by the day last.
func (b *Book) findStartOfPeriod(milestone int, last calendar.Date) calendar.Date {
	for _, e := range slices.Backward(b.Entries) {
		if a := e.Acceptance; a != nil && a.Milestone == milestone && a.PayBy == last {
			return a.Day
		}
		if r := e.BankReturn; r != nil && b.payAgainBy[milestone] == last && b.lastDayToRepeat(*r) == last {
			return r.Day
		}
		if t := e.Termination; t != nil && t.PayBy == last {
			return t.Day
		}
	}

	s := b.Stages[milestone-1]
	if !s.Advance { // the day was taken over from a void book
		return last.AddDays(-b.PayWithin)
	}
	if added := b.Entries[s.seq-1].Supplement; added != nil {
		return added.Signed
	}
	return b.Signed
}

// FindPaidOnHold returns the irregularity of a standing payment whose day lies inside a hold. Such a hold was entered
// after the payment, or the payment as money already paid.
func (b *Book) FindPaidOnHold(e Entry) (found procedure.Findings) {
	if e.Payment != nil && !b.Undone(e.Seq) && b.holds.All.Include(e.Payment.Day) {
		found.Irregular(purchases.CodeHeld, "day",
			"支付日期%s在因质疑、投诉暂停支付期间（政府采购法实施条例第五十四条）", e.Payment.Day.Long())
	}
	return found
}

// ListPaidOnHold returns the payments of FindPaidOnHold for the list of warned payments, which has those of money
// already paid anyway. id is the contract's.
func (b *Book) ListPaidOnHold(id string) (list []record.WarnedPayment) {
	for _, e := range b.Entries {
		if e.Warnings = b.FindPaidOnHold(e); len(e.Warnings) > 0 && !e.AlreadyPaid {
			listed := *b.WarnedPayment(id, e)
			listed.Source += ".held" // the entry may be listed for another doubt too
			list = append(list, listed)
		}
	}
	return list
}

// CanPay reports whether something is owed whose payment waits for no review.
func (b *Book) CanPay() bool {
	return slices.ContainsFunc(b.Obligations(), func(o Obligation) bool { return o.Kind == ToPay && o.Review == 0 })
}
