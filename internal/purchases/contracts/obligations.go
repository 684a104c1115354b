package contracts

import (
	"slices"
	"strconv"
	"time"

	"gongzhi/calendar"
)

// This file derives from a contract's entries what the buyer still has to do, and by when. A milestone is a part of
// the work that is accepted and paid separately.

// ObligationKind is what the buyer has to do.
type ObligationKind string

// The kinds of obligation.
const (
	ToPay     ObligationKind = "pay"     // what is owed for a milestone
	ToAccept  ObligationKind = "accept"  // a milestone
	ToRecover ObligationKind = "recover" // what was paid too much
	ToRefund  ObligationKind = "refund"  // a deposit
)

// Obligation is something that the buyer still has to do under a contract, by a day.
type Obligation struct {
	Kind      ObligationKind
	Of        string // tells it from others of its kind: the milestone's number, or the kind of deposit
	Title     string // the title, without the sum
	Milestone string // the name of the one that is to be paid or accepted
	Fen       int64
	Day       calendar.Date
	Ends      calendar.Date // the last day of the work that is to be accepted
	Advance   bool
	// Cause is the last entry that has made a payment or an acceptance due, such as a reversal. For the others it is
	// the registration.
	Cause Entry
	// Review is the number of the entry whose review a payment waits for, or 0.
	Review int
}

// Obligations lists what is still to be paid, accepted, recovered or refunded. It omits payments that are not payable.
func (b *Book) Obligations() (list []Obligation) {
	if b.Void {
		return nil
	}

	for i, s := range b.Stages {
		number := strconv.Itoa(i + 1)
		if owed := s.Accepted - s.Paid; owed > 0 && b.isPayable(i) {
			list = append(list, Obligation{
				Kind:      ToPay,
				Of:        number,
				Title:     "支付“" + s.Name + "”",
				Milestone: s.Name,
				Fen:       owed,
				Day:       s.PayBy,
				Advance:   s.Advance,
				Cause:     b.findLastCause(i + 1),
				Review:    b.findBlockingReview(i + 1),
			})
		}
		if !s.Settled() {
			list = append(list, b.newAcceptanceObligation(i+1))
		}
	}

	if back := b.Overpayment(); back > 0 {
		list = append(list, Obligation{
			Kind:  ToRecover,
			Title: "收回" + b.surplusName(),
			Fen:   back,
			Day:   b.repaymentDeadline(),
			Cause: b.Entries[0],
		})
	}

	for _, bond := range b.Bonds {
		if b.Returned(bond.Kind).IsZero() {
			list = append(list, Obligation{
				Kind:  ToRefund,
				Of:    string(bond.Kind),
				Title: "退还" + bond.Kind.Title(),
				Fen:   bond.Fen,
				Day:   bond.Due,
				Cause: b.Entries[0],
			})
		}
	}

	return list
}

func (b *Book) newAcceptanceObligation(milestone int) Obligation {
	s := b.Stages[milestone-1]
	o := Obligation{
		Kind:      ToAccept,
		Of:        strconv.Itoa(milestone),
		Title:     "“" + s.Name + "”完成并验收",
		Milestone: s.Name,
		Day:       b.holds.postpone(s.Due, b.lastDayToAccept(s)),
		Ends:      s.Due,
		Cause:     b.findLastCause(milestone),
	}
	if o.Day != o.Ends {
		o.Title = "验收“" + s.Name + "”"
	}
	return o
}

// findLastCause returns the last acceptance of a milestone or reversal of its acceptance or payment, or else
// the registration. The confirmation of a return reverses its payment.
func (b *Book) findLastCause(milestone int) Entry {
	last := b.Entries[0]
	for _, e := range b.Entries {
		subject := b.findAffected(e)
		isCause := subject.Acceptance != nil || (subject.Seq != e.Seq && subject.Payment != nil)
		if isCause && subject.milestoneNumber() == milestone {
			last = e
		}
	}
	return last
}

// findBlockingReview returns the entry without whose review a milestone cannot be paid: one on which it rests, one
// about money already paid, or budget that it needs.
func (b *Book) findBlockingReview(milestone int) int {
	for _, e := range b.listGrounds(milestone) {
		if e.Pending && b.AwaitsReview(e.Seq) {
			return e.Seq
		}
	}

	if bar, isBarred := b.findPaymentBar(); isBarred {
		return bar.Seq
	}

	s := b.Stages[milestone-1]
	for _, e := range b.Entries {
		if e.Fund == nil || !b.AwaitsReview(e.Seq) {
			continue
		}
		year := max(s.PayBy.Year, calendar.DateOf(e.At).Year)
		if e.Fund.Year <= year && s.Accepted-s.Paid > b.availableFunds(year) {
			return e.Seq
		}
	}
	return 0
}

// PayableSince returns from when a payment could be made: its cause, or the later review of its agreement
// or of added budget.
func (b *Book) PayableSince(o Obligation) time.Time {
	since := o.Cause.At
	milestone, _ := strconv.Atoi(o.Of) // that of a payment is a number
	s := b.Stages[milestone-1]
	for _, e := range b.Entries {
		review := b.findReview(e.Seq)
		if !e.Pending || review == nil || !review.Review.Approved || !review.At.After(since) {
			continue
		}
		isNeededFund := e.Fund != nil && o.Fen > b.availableFunds(max(s.PayBy.Year, e.Fund.Year))-e.Fund.Fen
		isGround := slices.ContainsFunc(b.listGrounds(milestone), func(o Entry) bool { return o.Seq == e.Seq })
		if isGround || isNeededFund || b.isOrReversesAlreadyPaid(e) {
			since = review.At
		}
	}
	return since
}
