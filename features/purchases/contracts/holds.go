package contracts

import (
	"cmp"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// Nothing is accepted or paid while a challenge or a complaint holds a contract. The holds are facts of the contract's
// case. This file derives what they mean for its book: later deadlines, and payments that should not have been made.

// HeldDay records that holds have moved a deadline of a milestone from Day to Next.
type HeldDay struct {
	Milestone int           `json:"milestone"`
	Day       calendar.Date `json:"day"`
	Next      calendar.Date `json:"next"`
}

// UnderHolds returns a copy of the book in whose open deadlines the days of some holds do not count.
func (b *Book) UnderHolds(holds purchasing.Holds, cal *calendar.Calendar, today calendar.Date) *Book {
	var moved []HeldDay
	postpone := func(milestone int, start, last calendar.Date) {
		if next := holds.Postpone(start, last, today); next != last {
			next, _ = cal.AddWorkdays(next.AddDays(-1), 1)
			moved = append(moved, HeldDay{Milestone: milestone, Day: last, Next: next})
		}
	}
	for i, s := range b.Stages {
		postpone(i+1, cmp.Or(b.BookedMilestone(i+1).Day, b.Signed), s.unheldDay)
		if !s.Settled() {
			postpone(i+1, s.Due, s.Due)
		}
	}

	held := b.withHeldDays(moved)
	held.holds = holds
	return held
}

// HeldDays returns the deadlines that holds have moved, for the next entry.
func (b *Book) HeldDays() []HeldDay { return b.heldDays }

// withHeldDays returns a copy of the book with further deadlines moved.
func (b *Book) withHeldDays(moved []HeldDay) *Book {
	held := *b
	held.Stages = slices.Clone(b.Stages)
	held.heldDays = record.AppendOnce(slices.Clone(b.heldDays), moved...)
	held.applyHeldDays()
	return &held
}

// applyHeldDays moves each milestone's day of payment past the holds.
func (b *Book) applyHeldDays() {
	for i := range b.Stages {
		s := &b.Stages[i]
		s.unheldDay = cmp.Or(s.unheldDay, s.PayBy)
		s.PayBy = b.afterHolds(i+1, s.unheldDay)
	}
}

// afterHolds returns the day to which holds have moved a deadline of a milestone, or else that deadline.
func (b *Book) afterHolds(milestone int, day calendar.Date) calendar.Date {
	last := day
	for _, moved := range b.heldDays {
		if moved.Milestone == milestone && moved.Day == day {
			last = calendar.Later(last, moved.Next)
		}
	}
	return last
}

// FindPaidOnHold returns the irregularity of a standing payment whose day lies inside a hold. Such a hold was entered
// after the payment, or the payment as money already paid.
func (b *Book) FindPaidOnHold(e Entry) (found procedure.Findings) {
	if e.Payment != nil && !b.Undone(e.Seq) && b.holds.Include(e.Payment.Day) {
		found.Irregular(purchasing.CodeHeld, "day",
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
