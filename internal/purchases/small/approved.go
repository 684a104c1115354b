package small

import (
	"context"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// This file compares what is signed and paid with what was approved.

// ApprovedTerms returns the term of the approved application. Its approvers see no advance, so they have approved none.
func (i intake) ApprovedTerms(
	_ context.Context, _ string, events []procedure.Event,
) (purchases.ApprovedTerms, error) {
	return purchases.ReadApprovedTerm(events, Signing.Name, Revision.Name)
}

// storedTerm returns the term that is in force before the answer which is being checked.
func (ch *checker) storedTerm() purchases.ApprovedTerms {
	return purchases.ApprovedTerms{From: ch.Stored.From, Until: ch.Stored.LastDay()}
}

// warnOfShorterTerm tells the clerk what follows from signing for a shorter term than the stored one.
func (ch *checker) warnOfShorterTerm() {
	f, approved := ch.form, ch.storedTerm()
	if f.From.IsZero() || !approved.IsShortenedTo(f.From, f.LastDay()) {
		return
	}

	consequence := purchases.DescribeConsequence(differencesOf(f))
	ch.Warn("small.term_shorter", "until", "合同期限短于批准的期限且金额不变，%s", consequence)
}

// doubtEarlyPayment raises a doubt if a purchase without a contract is paid long before its service can have earned
// the final amount.
func (ch *checker) doubtEarlyPayment() {
	f := ch.form
	earned := purchases.DayEarned(f.From, f.LastDay(), f.Final, f.Amount)
	if !f.PaidOn.IsZero() && purchases.IsFarAhead(f.PaidOn, earned, f.From, f.LastDay()) {
		ch.Doubt("small.ahead", "paid_on", "批准的完成日期为%s，支付早于批准的进度 %d 日，请核对服务是否已完成",
			f.LastDay().Long(), f.PaidOn.DaysUntil(earned))
	}
}
