package contracts

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

func TestImpossibleDates(t *testing.T) {
	t.Parallel()
	p := started(t)
	work := func(d string) Entry {
		return Entry{Work: &Work{Milestone: 1, Community: "0101", Day: day(t, d), Text: "照护"}}
	}
	first := func(d string) Entry {
		return on(day(t, d),
			accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Rework, Why: "少做"}))
	}
	p.refused(CodeDay, work("2026-11-19"))
	p.does(work("2026-12-01"))
	p.refused(CodeDay, first("2026-11-19"))
	p.does(first("2027-06-03"))
	p.refused(CodeDay, on(day(t, "2027-06-02"), accepted(t, 1, Judged{Item: 2, Verdict: Passed})))
	p.does(on(day(t, "2027-06-20"), accepted(t, 1, Judged{Item: 2, Verdict: Passed})))

	p.refused(CodeDay, on(p.today.AddDays(1), paid(t, 1, 1, "P1")))

	second := on(day(t, "2027-05-30"), accepted(t, 2, Judged{Item: 1, Verdict: Passed}))
	p.does(second)
	require.Contains(t, p.book.Entries[len(p.book.Entries)-1].Warnings[0].Message, "前序节点",
		"the first half year is not over")
	require.Contains(t, p.book.WarnedPayment("c1", paid(t, 2, 1, "P3")).Reason, "前序节点",
		"its payment has the same doubt")
	require.Nil(t, p.book.WarnedPayment("c1", paid(t, 3, 1, "P3")))
}

func TestImpossibleDatesOfGrant(t *testing.T) {
	t.Parallel()
	terms := care(t)
	terms.Channel, terms.Milestones[0].Advance = rules.Grant, true
	p := &play{t, &Book{}, day(t, "2027-12-01")}
	p.does(Entry{Agreed: &terms})
	p.does(paid(t, 1, 100_00, "P1")) // on 20 June
	settles := func(d string, spent int64) Entry {
		return Entry{Settlement: &Settlement{Spent: spent, Day: day(t, d), Text: "已核对", PayBy: p.today}}
	}
	p.refused(CodeDay, settles("2026-11-19", 0))
	p.does(settles("2027-07-01", 0))
	p.refused(CodeDay, Entry{Return: &Return{Fen: 100_00, Day: day(t, "2027-06-19"), Voucher: "T1"}})
	p.does(Entry{Return: &Return{Fen: 100_00, Day: day(t, "2027-06-20"), Voucher: "T1"}})
}

func TestVoucherOnce(t *testing.T) {
	t.Parallel()
	p := started(t)
	p.does(accepted(t, 2, Judged{Item: 1, Verdict: Passed}))
	p.does(paid(t, 2, 1, "P-1"))

	for _, voucher := range []string{"p-1", "Ｐ－１", "P-1 "} {
		p.refused(CodeTwice, paid(t, 2, 1, voucher))
		_, err := p.book.CheckUnique(paid(t, 1, 1, voucher))
		require.Error(t, err, "in another contract")
		doubts, err := p.book.CheckUnique(paid(t, 1, 2, voucher))
		require.NoError(t, err, "another sum in another contract")
		require.Len(t, doubts, 1)
	}

	doubts, err := p.book.CheckUnique(on(day(t, "2028-01-05"), paid(t, 1, 1, "P-1")))
	require.NoError(t, err, "vouchers are numbered by the year")
	require.Empty(t, doubts)
	p.does(paid(t, 2, 1, "P-1 第2笔"))
}

func TestAnEarlyAcceptanceSaysSo(t *testing.T) {
	t.Parallel()
	line := func(d string) string {
		p := started(t)
		p.does(on(day(t, d), accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Passed})))
		return p.book.DescribeEntry(p.book.Entries[1], nil)
	}
	require.Contains(t, line("2027-05-01"), "提前 30 日")
	require.NotContains(t, line("2027-05-31"), "提前")
}

func TestPaymentsMayBeEnteredOutOfTheirOrder(t *testing.T) {
	t.Parallel()
	// 400,000 yuan are accepted in June, and 56,000 are accepted and paid in July.
	p := started(t).after(
		accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Rework, Why: "少做"}),
		on(day(t, "2027-07-01"), accepted(t, 1, Judged{Item: 2, Verdict: Passed})),
		on(day(t, "2027-07-10"), paid(t, 1, 56_000_00, "P2")),
	)
	attempts{
		"on the day of the first acceptance": {p, on(day(t, "2027-06-03"), paid(t, 1, 400_000_00, "P1")), ""},
		"on the day before it": {
			p,
			on(day(t, "2027-06-02"), paid(t, 1, 400_000_00, "P1")),
			doubt + "仅验收",
		},
	}.check(t)
}
