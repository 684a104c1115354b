package contracts

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func alreadyPaid(t *testing.T, milestone int, fen int64, voucher string) Entry {
	e := paid(t, milestone, fen, voucher)
	e.AlreadyPaid = true
	return e
}

func TestMoneyAlreadyPaidIsSetOffAndNeverPaidTwice(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		in         *play
		owed, back int64
	}{
		"before the acceptance": {started(t).after(alreadyPaid(t, 2, 400_000_00, "P1")), 0, 0},
		"in part":               {started(t).after(alreadyPaid(t, 2, 400_000_00, "P1"), passed(t, 2)), 56_000_00, 0},
		"in full":               {started(t).after(alreadyPaid(t, 2, 456_000_00, "P1"), passed(t, 2)), 0, 0},
		"for other work":        {started(t).after(firstHalf(t), alreadyPaid(t, 2, 456_000_00, "P1")), 456_000_00, 0},
		"beyond its milestone": {
			started(t).after(firstHalf(t), alreadyPaid(t, 1, 500_000_00, "P1"), passed(t, 2)), 412_000_00, 0,
		},
		"beyond price and budget": {started(t).after(alreadyPaid(t, 1, 1_000_000_00, "P1")), 0, 88_000_00},
		"reversed": {
			started(t).after(alreadyPaid(t, 2, 400_000_00, "P1"), passed(t, 2), undo(2)), 456_000_00, 0,
		},
		"its acceptance reversed": {
			started(t).after(alreadyPaid(t, 2, 400_000_00, "P1"), passed(t, 2), undo(3)), 0, 0,
		},
		"terminated":           {started(t).after(alreadyPaid(t, 2, 100_00, "P1"), termination(t)), 0, 100_00},
		"a grant's instalment": {granted(t).after(alreadyPaid(t, 2, 400_000_00, "P1"), passed(t, 2)), 512_000_00, 0},
		"beyond a grant's advance": {
			granted(t).after(alreadyPaid(t, 1, 500_000_00, "P1"), passed(t, 2)), 412_000_00, 0,
		},
		"before a settlement": {granted(t).after(alreadyPaid(t, 2, 100_00, "P1"), settledAt(t, 300_00)), 200_00, 0},
		"after a settlement":  {granted(t).after(settledAt(t, 300_00), alreadyPaid(t, 1, 100_00, "P1")), 200_00, 0},
		"beyond a settlement": {granted(t).after(settledAt(t, 300_00), alreadyPaid(t, 2, 400_00, "P1")), 0, 100_00},
	} {
		b, owed := c.in.book, int64(0)
		for _, s := range b.Stages {
			require.GreaterOrEqual(t, s.Accepted, s.Paid, name)
			require.Equal(t, s.Accepted == s.Paid, s.PayBy.IsZero(), name)
			owed += s.Accepted - s.Paid
		}
		require.Equal(t, []int64{c.owed, c.owed, c.back}, []int64{owed, b.Balances[Owed], b.Overpayment()}, name)
		require.Equal(t, -b.Balances[Claim], b.Balances[Open]+b.Balances[Owed], name)
		require.True(t, c.back == 0 || b.repaymentDeadline().Valid(), name)
	}
}

func TestMoneyAlreadyPaidBarsPaymentsUntilItsReview(t *testing.T) {
	t.Parallel()
	entered := started(t).after(firstHalf(t), alreadyPaid(t, 2, 100_00, "P1"))
	approved, rejected := entered.after(review(3, true)), entered.after(review(3, false))
	reversed := entered.after(undo(3))
	for _, p := range []*play{entered, reversed} {
		require.NotNil(t, p.book.WarnedPayment("c1", p.last()))
		require.True(t, p.book.NeedsHead(p.last().Seq))
	}

	colleague := procedure.Actor{User: "wu"}
	byAuthor := func(e Entry) Entry { return enteredBy(entered.last().By, e) }
	more := func() Entry { return paid(t, 1, 1, "P2") }
	attempts{
		"before the review":          {entered, more(), "复核同意前"},
		"after it":                   {approved, more(), ""},
		"above the accepted sum":     {approved, paid(t, 2, 1, "P2"), AlreadyPaidHint},
		"before the contract's":      {unreviewed(t).after(firstHalf(t)), more(), AlreadyPaidHint},
		"already paid before that":   {unreviewed(t), alreadyPaid(t, 1, 1, "P2"), doubt + "未经复核"},
		"already paid, unaccepted":   {approved, alreadyPaid(t, 2, 1, "P2"), doubt + "先付款、后验收"},
		"already paid over budget":   {approved, alreadyPaid(t, 1, 990_000_00, "P2"), doubt + "可用预算"},
		"the same voucher":           {approved, alreadyPaid(t, 1, 1, "p1"), "不得重复登记"},
		"the same voucher, ordinary": {approved, paid(t, 1, 1, "P1"), "不得重复登记"},
		"no voucher":                 {approved, alreadyPaid(t, 1, 1, " "), "凭证号"},
		"after a rejection":          {rejected, more(), "复核未通过"},
		"after a reversal":           {reversed, more(), "复核同意前"},
		"reversed after approval":    {approved.after(undo(3)), more(), "复核同意前"},
		"voided after a reversal":    {reversed, voided(), "复核同意前"},
		"the reversal is approved":   {reversed.after(review(4, true)), more(), ""},
		"the reversal is rejected":   {reversed.after(review(4, false)), more(), "复核未通过"},
		"and the money entered again": {
			reversed.after(review(4, false), alreadyPaid(t, 2, 100_00, "P1"), review(6, true)), more(), "",
		},
		"reviewed by its author":  {entered, byAuthor(review(3, true)), "登记人以外"},
		"or after another's undo": {entered.after(enteredBy(colleague, undo(3))), byAuthor(review(4, true)), "登记人以外"},
	}.check(t)
}

func TestABookIsUnfinishedUntilMoneyAlreadyPaidIsReviewed(t *testing.T) {
	t.Parallel()
	p := registered(t, func(c *Terms) { c.Bonds = nil }).
		after(alreadyPaid(t, 1, 912_000_00, "P1"), firstHalf(t), passed(t, 2))
	require.Empty(t, p.book.ForCase().Left, "the case can end")
	require.False(t, p.book.Finished())
	require.True(t, p.after(review(2, true)).book.Finished())
}
