package contracts

import (
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// A warned payment is one that was recorded although it raised a doubt, a warning that does not block an entry but
// stays on record. This file collects the doubts about a payment, so that it can be reported. Irregular entries of
// other kinds are reported in the same list.

// isListedByItself reports whether an entry is listed even if it pays nothing out.
func (e Entry) isListedByItself() bool {
	lowersDebt := slices.ContainsFunc(e.Warnings, func(f procedure.Finding) bool { return f.Code == CodeDebtLowered })
	return lowersDebt || e.Backfilled || e.BankReturn != nil || e.Undo != nil || DescribeIrregular(e.Warnings) != ""
}

// WarnedPayment returns an entry of the contract id for the list of warned payments, or nil. An entry is listed if it
// pays money out or reverses and has raised a doubt, is irregular or backfilled, lowers the provider's debt, or is a
// return of the bank. For a payment, the doubts about the acceptances of its milestone and about a settlement count
// too, unless they are listed already.
func (b *Book) WarnedPayment(id string, e Entry) *record.WarnedPayment {
	doubts, what := e.Warnings, b.EntryTitle(e)
	switch {
	case e.Refund != nil:
		what += " " + rules.Yuan(b.sumRefunded(*e.Refund)) + " 元"
	case e.Payment != nil:
		what += " " + rules.Yuan(e.Payment.Fen) + " 元"
		for _, ground := range b.listGrounds(e.Payment.Milestone) {
			if (ground.Acceptance != nil || ground.Settlement != nil) && !ground.isListedByItself() {
				doubts = slices.Concat(doubts, ground.Warnings)
			}
		}
	case !e.isListedByItself():
		return nil
	}

	if e.Backfilled {
		what += "（事后补录）"
	}
	reason := record.ReasonOf(doubts)
	if reason == "" {
		return nil
	}

	return &record.WarnedPayment{
		Source:   fmt.Sprintf("contract.%s.%d", id, e.Seq),
		Case:     b.Case,
		Contract: id,
		Title:    b.Title,
		Unit:     b.Unit,
		Payer:    e.By.Title(),
		At:       e.At,
		Reason:   fmt.Sprintf("合同 %s %s，%s", b.Number, what, reason),
	}
}

// reversalDoubts warns if a person reverses a payment or the refund of a deposit, because the same money can then go
// out again. The reversal of money already paid has its own finding.
func (ch checker) reversalDoubts(e Entry) (found procedure.Findings) {
	switch former := ch.Subject(e); {
	case e.By == procedure.SystemEngine, former.AlreadyPaid:
	case former.Payment != nil:
		found.Doubt(CodeReversed, "", "第 %d 笔支付 %s 元（凭证 %s）被冲销，请向财务核实是否确未支付",
			former.Seq, rules.Yuan(former.Payment.Fen), former.Payment.Voucher)
	case former.Refund != nil:
		found.Doubt(CodeReversed, "", "第 %d 笔退还%s %s 元被冲销，请向财务核实是否确未退还",
			former.Seq, former.Refund.Kind.Title(), rules.Yuan(ch.sumRefunded(*former.Refund)))
	}
	return found
}

// debtDoubts warns if the provider has less to pay back in next, the book with the entry e, and no second person has
// decided that. A repayment does this, and so can the reversal of a termination or a settlement.
func (ch checker) debtDoubts(e Entry, next *Book) (found procedure.Findings) {
	if ch.sumExcess() > next.sumExcess() && e.Review == nil && e.By != procedure.SystemEngine {
		found.Doubt(CodeDebtLowered, "", "应退回的%s减少 %s 元，请核对银行到账记录或减少的依据",
			ch.surplusName(), rules.Yuan(ch.sumExcess()-next.sumExcess()))
	}
	return found
}

func (b *Book) sumRefunded(r Refund) int64 { return b.findBond(r.Kind).Fen - r.Kept }

// ListReviewers returns those who have reviewed the entries on which the payment of a milestone rests.
func (b *Book) ListReviewers(milestone int) (reviewers []procedure.Actor) {
	for _, e := range b.listGrounds(milestone) {
		if review := b.findReview(e.Seq); review != nil && e.Pending {
			reviewers = append(reviewers, review.By)
		}
	}
	return reviewers
}

// overrulingDoubts warns if the acceptance e grants more than a colleague's, which somebody other than that
// colleague has reversed.
func (ch checker) overrulingDoubts(e Entry) (found procedure.Findings) {
	for _, undo := range ch.Entries {
		former := ch.Subject(undo)
		isOverruled := undo.Undo != nil && former.By.User != undo.By.User && former.By.User != e.By.User
		if isOverruled && former.Acceptance != nil && e.Acceptance.grantsMoreThan(*former.Acceptance) {
			found.Doubt(CodeAbove, "items", "%s登记的验收（第 %d 笔）被冲销，本次验收的金额更高，请在支付前核对",
				former.By.Name, former.Seq)
		}
	}
	return found
}

// grantsMoreThan reports whether a values an item higher than another acceptance of the same milestone.
func (a Acceptance) grantsMoreThan(other Acceptance) bool {
	isRaised := func(was Judged) bool {
		is, _ := slicex.Find(a.Items, func(j Judged) bool { return j.Item == was.Item })
		return was.Verdict != Passed && (is.Verdict == Passed || is.Amount() > was.Amount())
	}
	return a.Milestone == other.Milestone && slices.ContainsFunc(other.Items, isRaised)
}
