package contracts

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Undo reverses an entry that was made by mistake (冲销). A contract's book (its list of entries) is append-only, so
// both entries stay in it.
type Undo struct {
	Seq int    `json:"seq"`
	Why string `json:"why" minLength:"1" maxLength:"500" text:"lines"`
}

// HasEntry reports whether the book has an entry with that number.
func (b *Book) HasEntry(seq int) bool { return seq >= 1 && seq <= len(b.Entries) }

// Undone reports whether an entry was reversed.
func (b *Book) Undone(seq int) bool { return b.undone[seq] }

// EntriesInForce returns the entries that are not reversed, oldest first. It includes reversals, and entries pending or
// rejected in review.
func (b *Book) EntriesInForce() []Entry {
	return slices.DeleteFunc(slices.Clone(b.Entries), func(e Entry) bool { return b.Undone(e.Seq) })
}

// Subject returns the entry that e reverses, or e itself if e is not a reversal.
func (b *Book) Subject(e Entry) Entry {
	if u := e.Undo; u != nil && b.HasEntry(u.Seq) {
		return b.Entries[u.Seq-1]
	}
	return e
}

// Undoable reports whether an entry is of a kind that can be reversed, and still stands. Other entries may have to
// be reversed first.
func (b *Book) Undoable(seq int) bool {
	if !b.HasEntry(seq) || b.Undone(seq) || b.Void {
		return false
	}
	e := b.Entries[seq-1]
	return e.NewNumber() == "" &&
		e.Undo == nil &&
		e.Review == nil &&
		(e.BankReturn == nil || b.AwaitsReview(seq)) &&
		((e.Fund == nil && e.WriteOff == nil) || !b.isRefused(seq))
}

// isInFinalSum reports whether the final sum was computed from an entry.
func (b *Book) isInFinalSum(e Entry) bool {
	return b.closing != nil &&
		e.Seq < b.closing.seq &&
		e.Work == nil &&
		e.Refund == nil &&
		e.BankReturn == nil &&
		(e.Fund == nil || !b.AwaitsReview(e.Seq))
}

// checkUndo refuses a reversal without a reason, or of an entry on which the final sum, a later entry
// or a payment depends.
func (ch checker) checkUndo(u Undo) error {
	if !ch.Undoable(u.Seq) {
		return invalidf(CodeEntry,
			"第 %d 笔无法冲销：该记录不存在、已冲销，或属于冲销、复核记录。合同登记有误的，请点击「作废登记」。", u.Seq)
	}
	if isBlank(u.Why) {
		return invalidf(CodeEntry, "请写明冲销原因。")
	}

	e := ch.Entries[u.Seq-1]
	if ch.isInFinalSum(e) {
		closing := ch.Entries[ch.closing.seq-1]
		return conflictf(CodeEntry,
			"第 %d 笔%s依据本笔记录计算，请先将其冲销。办件已确认解除或已按结算结清的，不得再冲销。",
			closing.Seq, closing.What())
	}

	for _, later := range slices.Backward(ch.EntriesInForce()) {
		if later.Seq > e.Seq && ch.dependsOn(later, e) {
			return conflictf(CodeEntry, "第 %d 笔%s依据本笔记录登记。请先冲销第 %d 笔，改正后重新登记。",
				later.Seq, later.What(), later.Seq)
		}
	}

	after, err := Fold(append(slices.Clone(ch.Entries), Entry{Seq: len(ch.Entries) + 1, Undo: &u}))
	switch {
	case err != nil:
		return err
	case e.Acceptance != nil:
		return after.checkPaidWithinAccepted(e.Acceptance.Milestone)
	case e.Fund != nil && !ch.AwaitsReview(e.Seq) && after.isOverdrawn():
		return conflictf(CodeBudget, "该笔预算已用于支付。请先登记正确的预算并经复核，或冲销相关支付记录。")
	}

	return nil
}

// recovers reports whether an entry settles an overpayment.
func (b *Book) recovers(e Entry) bool {
	return e.Return != nil || (e.WriteOff != nil && !b.isRefused(e.Seq))
}

// dependsOn reports whether a later entry makes no sense without an earlier one.
func (b *Book) dependsOn(later, e Entry) bool {
	recovers := b.recovers(later)
	switch {
	case later.BankReturn != nil:
		return later.BankReturn.Seq == e.Seq && b.AwaitsReview(later.Seq)
	case recovers && (e.Acceptance != nil || e.Reduction != nil || e.Settlement != nil || e.Termination != nil):
		return true
	case recovers && e.Payment != nil:
		return b.closing == nil
	case later.Reduction != nil && e.Supplement != nil:
		return later.Reduction.concerns(b.milestoneAddedBy(e.Seq))
	case e.Reduction != nil && later.Reduction != nil:
		return slices.ContainsFunc(later.Reduction.Cuts, func(c Cut) bool { return e.Reduction.concerns(c.Milestone) })
	case e.Reduction != nil:
		return later.Acceptance != nil && e.Reduction.concerns(later.Acceptance.Milestone)
	case e.Acceptance != nil:
		return later.Acceptance != nil && later.milestoneNumber() == e.milestoneNumber()
	case e.Change != nil:
		return (later.Acceptance != nil || later.Change != nil) && later.milestoneNumber() == e.milestoneNumber()
	case e.Supplement != nil:
		return later.milestoneNumber() == b.milestoneAddedBy(e.Seq)
	case e.Settlement != nil || e.Termination != nil:
		return later.isPaymentOrReturn()
	}
	return false
}

// milestoneAddedBy returns the position of the milestone that the supplement in entry seq has added.
func (b *Book) milestoneAddedBy(seq int) int {
	return 1 + slices.IndexFunc(b.Stages, func(s Stage) bool { return s.seq == seq })
}

// checkPaidWithinAccepted refuses a state in which the ordinary payments for a milestone exceed what is accepted.
func (b *Book) checkPaidWithinAccepted(milestone int) error {
	left := b.Stages[milestone-1].sumTaken()
	payments := slicex.Filter(b.EntriesInForce(), func(e Entry) bool {
		return e.Payment != nil && e.Payment.Milestone == milestone && !e.AlreadyPaid
	})
	for _, e := range payments {
		p := e.Payment
		left -= p.Fen
		if left < 0 {
			return conflictf(CodeAbove,
				"本次验收的款项已支付，冲销后支付金额将超过验收金额。请先冲销第 %d 笔支付（%s 元），重新验收后再按凭证登记。",
				e.Seq, rules.Yuan(p.Fen))
		}
	}
	return nil
}

// reverse marks e as reversed, posts its money back under the reversal's number seq, and recomputes what e had changed.
func (b *Book) reverse(seq int, e Entry) {
	b.undone[e.Seq] = true
	posted := e.Seq
	if r := b.findReview(e.Seq); r != nil && e.Fund != nil {
		posted = r.Seq
	}

	for _, p := range slices.Clone(b.Postings) {
		if p.Seq == posted {
			b.post(seq, p.To, p.From, p.Fen)
		}
	}

	switch {
	case e.Supplement != nil:
		s := &b.Stages[b.milestoneAddedBy(e.Seq)-1]
		s.Reversed = true
		s.Accepted = 0
		s.PayBy = calendar.Date{}
		for i := range s.Items {
			s.Items[i].Verdict = Stopped
			s.Items[i].Worth = 0
			s.Items[i].Taken = 0
		}
	case e.Fund != nil:
		b.Funds = b.grantedFunds()
	case e.Settlement != nil || e.Termination != nil:
		b.reopenFinalSum()
	case e.Work != nil:
		b.recountWork(e.Work.Milestone)
	case e.Change != nil:
		s := &b.Stages[e.Change.Milestone-1]
		s.Due = s.agreedDue
		for _, o := range b.EntriesInForce() {
			if o.Change != nil && o.Change.Milestone == e.Change.Milestone {
				s.Due = o.Change.Due
			}
		}
	case e.Acceptance != nil:
		b.recountItems(e.Acceptance.Milestone)
	case e.Reduction != nil:
		for _, c := range e.Reduction.Cuts {
			b.recountItems(c.Milestone)
		}
	case e.Payment != nil:
		s := &b.Stages[e.Payment.Milestone-1]
		s.Paid -= e.Payment.Fen
		s.PayBy = b.nextPaymentDeadline(e.Payment.Milestone, s.Paid)
	}
}

// reopenFinalSum restores the milestones as they were before the final sum, apart from the service records and the
// returns of the bank since then.
func (b *Book) reopenFinalSum() {
	closed := b.Stages
	b.Stages = b.closing.before
	b.Freed = 0
	b.closing = nil

	for i := range b.Stages {
		b.recountWork(i + 1)
		if s := &b.Stages[i]; s.Paid != closed[i].Paid {
			s.Paid = closed[i].Paid
			s.PayBy = b.nextPaymentDeadline(i+1, s.Paid)
		}
	}
}

// recountWork recomputes a milestone's counts of people served and their feedback from the work entries in force.
func (b *Book) recountWork(milestone int) {
	s := &b.Stages[milestone-1]
	s.Served = 0
	s.Asked = 0
	s.Satisfied = 0
	s.Heard = nil
	for _, e := range b.EntriesInForce() {
		if e.Work != nil && e.Work.Milestone == milestone {
			s.addWork(*e.Work)
		}
	}
}

// recountItems recomputes a milestone's prices, verdicts, accepted sum and payment deadline from the reductions and
// acceptances in force.
func (b *Book) recountItems(milestone int) {
	s := &b.Stages[milestone-1]
	s.Accepted, s.Items = 0, slices.Clone(s.agreed)
	for _, e := range b.EntriesInForce() {
		if e.Acceptance != nil && e.Acceptance.Milestone == milestone {
			s.setVerdicts(e)
		}
		if e.Reduction == nil {
			continue
		}
		for _, c := range e.Reduction.Cuts {
			if c.Milestone == milestone {
				s.Items[c.Item-1].reduceBy(c.Fen)
			}
		}
	}

	s.PayBy = b.nextPaymentDeadline(milestone, s.Paid)
}
