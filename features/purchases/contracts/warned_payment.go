package contracts

import (
	"fmt"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/rules"
)

// WarnedPayment returns an entry of the contract id as a warned payment, or nil if it is no payment or raised no doubt.
// The doubts about the acceptances of its milestone count too.
func (b *Book) WarnedPayment(id string, e Entry) *record.WarnedPayment {
	if e.Payment == nil {
		return nil
	}
	doubts := e.Warnings
	for _, earlier := range b.EntriesInForce() {
		if earlier.Acceptance != nil && earlier.Acceptance.Milestone == e.Payment.Milestone {
			doubts = slices.Concat(doubts, earlier.Warnings)
		}
	}
	reason := record.ReasonOf(doubts)
	if reason == "" {
		return nil
	}
	return &record.WarnedPayment{Source: fmt.Sprintf("contract.%s.%d", id, e.Seq), Case: b.Case, Contract: id, Title: b.Title, Unit: b.Unit,
		Payer: e.By.Title(), At: e.At, Reason: fmt.Sprintf("合同 %s 支付 %s 元，%s", b.Number, rules.Yuan(e.Payment.Fen), reason)}
}

// ReviewOfMilestone returns the review of the contract or supplement that has added a milestone, or nil.
func (b *Book) ReviewOfMilestone(milestone int) *Entry {
	if milestone < 1 || milestone > len(b.Stages) {
		return nil
	}
	return b.findReview(b.Stages[milestone-1].seq)
}
