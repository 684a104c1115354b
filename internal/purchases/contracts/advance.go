package contracts

import (
	"fmt"
	"slices"

	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file accounts for advance payments. A contract's terms are a payment schedule, in which the advance and the
// payments after each acceptance of work add up to the price. An acceptance judges the full price of an item, which
// includes a share of the advance. That share is then set off, that is, deducted from what is owed.
//
// If an item is accepted for less than its share, the rest is set off against the other milestones, and what remains
// after that must be repaid. A grant has a final settlement instead (see grant.go).

// Price returns the item's full price.
func (i ItemState) Price() int64 { return i.Fen + i.SetOff }

// worthBy returns the item's full value by a verdict. isGross says whether the verdict's amount includes the
// share of the advance.
func (i ItemState) worthBy(j Judged, isGross bool) int64 {
	switch {
	case j.Verdict == Passed:
		return i.Price()
	case j.Verdict != Reduced:
		return 0
	case isGross:
		return j.Amount()
	}
	return j.Amount() + i.SetOff
}

// StatedPrice returns the price of an item as the acceptance e states it, on its certificate and in its notice.
func (e Entry) StatedPrice(item ItemState) int64 {
	if e.Gross {
		return item.Price()
	}
	return item.Fen
}

// statedPrice returns the item's price as its last acceptance states it.
func (i ItemState) statedPrice() int64 {
	if i.isNet {
		return i.Fen
	}
	return i.Price()
}

// statedValue returns the item's accepted value as its last acceptance states it.
func (i ItemState) statedValue() int64 {
	if i.isNet {
		return i.Taken
	}
	return i.Worth
}

// statesShares reports whether the terms say which share of the advance belongs to which milestone.
func (t Terms) statesShares() bool {
	return slices.ContainsFunc(t.Milestones, func(m Milestone) bool { return m.SetOff > 0 })
}

// shareOutAdvance gives each item its share of the advance: by the terms, or else in proportion to the amounts.
func (b *Book) shareOutAdvance() {
	if b.Channel == rules.Grant {
		return
	}

	amounts := make([]int64, len(b.Stages))
	for i, s := range b.Stages {
		if !s.Advance {
			amounts[i] = s.Sum()
		}
	}

	for i, share := range purchases.Apportion(b.advanceTotal(), amounts) {
		s := &b.Stages[i]
		if b.statesShares() {
			share = s.SetOff
		}
		for j, fen := range purchases.Apportion(share, slicex.Map(s.Items, func(item ItemState) int64 {
			return item.Fen
		})) {
			s.Items[j].SetOff, s.agreed[j].SetOff = fen, fen
		}
	}
}

// entitlement returns what the provider may have been paid by now: the final sum, or else the value of the
// accepted work and the share of the advance in the work that is still open. A supplement that is paid in
// advance counts as accepted.
func (b *Book) entitlement() (fen int64) {
	if b.closing != nil {
		return b.closing.total
	}
	for _, s := range b.Stages {
		if s.Reversed || (s.Advance && s.Supplement == "") {
			continue
		}
		for _, item := range s.Items {
			fen += item.Worth
			if item.awaitsAcceptance() {
				fen += item.SetOff
			}
		}
	}
	return fen
}

// setOffAdvance limits what the milestones are owed to the unpaid part of the entitlement, and posts the difference
// under the entry number seq. Accepted work is paid before an advance. Money that was entered as already paid is set
// off in the same way, also under a grant, and so is what the bank has returned.
func (b *Book) setOffAdvance(seq int) {
	departsFromSchedule := func(e Entry) bool { return e.AlreadyPaid || b.findConfirmedReturn(e) != nil }
	hasNothingToSetOff := b.Channel == rules.Grant && !slices.ContainsFunc(b.Entries, departsFromSchedule)
	if hasNothingToSetOff || b.Void || len(b.Stages) == 0 {
		return
	}

	due := max(b.sumPayable()-b.Balances[Paid], 0)
	var total int64
	for _, advance := range []bool{false, true} {
		for i := range b.Stages {
			s := &b.Stages[i]
			if s.Advance != advance {
				continue
			}
			owed := min(b.sumUnpaid(i), due)
			due, total = due-owed, total+owed
			if s.Accepted != s.Paid+owed {
				s.Accepted = s.Paid + owed
				s.PayBy = b.nextPaymentDeadline(i+1, s.Paid)
			}
		}
	}

	b.post(seq, Owed, Claim, max(b.Balances[Owed]-total, 0))
	b.post(seq, Claim, Owed, total-b.Balances[Owed])
}

// sumPayable returns the sum from which all payments are deducted to give what is still owed.
func (b *Book) sumPayable() int64 {
	if b.Unsettled() { // the advance of a grant is an instalment of its own
		return slicex.Sum(b.Stages, Stage.sumTaken) + b.sumPaidAhead()
	}
	return b.entitlement() + b.sumPaidAhead()
}

// sumUnpaid returns the most that can be owed for the milestone at an index. What is left of a settled grant belongs to
// its last instalment.
func (b *Book) sumUnpaid(i int) int64 {
	switch {
	case b.Channel != rules.Grant || b.closing == nil:
		return max(b.Stages[i].sumTaken()-b.Stages[i].Paid, 0)
	case i == len(b.Stages)-1:
		return b.closing.total
	}
	return 0
}

func (s Stage) sumTaken() int64 {
	return slicex.Sum(s.Items, func(item ItemState) int64 { return item.Taken })
}

func isReduced(j Judged) bool { return j.Verdict == Reduced }

func isReducedToNothing(j Judged) bool { return isReduced(j) && j.Amount() == 0 }

// sumReducedShares returns the share of the advance in the items of an acceptance that match. It skips items
// that do not exist.
func (b *Book) sumReducedShares(a Acceptance, match func(Judged) bool) (fen int64) {
	s, _ := b.stageAt(a.Milestone) // a missing milestone has no items
	for _, j := range a.Items {
		if match(j) && j.Item >= 1 && j.Item <= len(s.Items) {
			fen += s.Items[j.Item-1].SetOff
		}
	}
	return fen
}

// UnrecoveredAdvance is an acceptance without Entry.Gross that has reduced an item and left the advance untouched.
// That is right if its author has stated what is owed beside the advance, and wrong if the author has stated what
// the work is worth.
type UnrecoveredAdvance struct {
	Seq      int
	Overpaid bool // the advance for an item that was reduced to nothing has been paid and kept
	Doubtful bool // too much has been paid if the stated amounts are full values
	Text     string
}

// FindUnrecoveredAdvances returns the acceptances whose reductions have not reached the advance. It returns none once a
// termination has fixed the final sum.
func (b *Book) FindUnrecoveredAdvances() (found []UnrecoveredAdvance) {
	if b.Void || b.closing != nil {
		return nil
	}

	net := slices.DeleteFunc(b.EntriesInForce(), func(e Entry) bool {
		return e.Acceptance == nil || e.Gross || b.sumReducedShares(*e.Acceptance, isReduced) == 0
	})

	most := b.entitlement() + b.Balances[Open]
	least := most
	for _, e := range net {
		most -= b.sumReducedShares(*e.Acceptance, isReducedToNothing)
		least -= b.sumReducedShares(*e.Acceptance, isReduced)
	}

	paid := b.Balances[Paid]
	payable := "合同最多应付 " + rules.Yuan(most) + " 元"
	if least < most {
		payable = fmt.Sprintf("如验收登记的金额不含预付款，%s；如为全额，最多应付 %s 元", payable, rules.Yuan(least))
	}

	for _, e := range net {
		a := *e.Acceptance
		text := fmt.Sprintf("“%s”减价接收，价款中的预付款 %s 元未相应扣回：%s，已付 %s 元",
			b.Stages[a.Milestone-1].Name, rules.Yuan(b.sumReducedShares(a, isReduced)), payable, rules.Yuan(paid))
		overpaid := paid > most && b.sumReducedShares(a, isReducedToNothing) > 0
		found = append(found, UnrecoveredAdvance{Seq: e.Seq, Overpaid: overpaid, Doubtful: paid > least, Text: text})
	}

	return found
}
