package contracts

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/slicex"
)

func bounced(t *testing.T, seq int) Entry {
	return Entry{BankReturn: &BankReturn{Seq: seq, Day: day(t, "2027-11-25"), Why: "户名不符", Slip: "f1"}}
}

// paidInFull returns the contract of care whose entry 3 has paid the first milestone in time.
func paidInFull(t *testing.T) *play {
	return started(t).after(firstHalf(t), paid(t, 1, 456_000_00, "P1"))
}

func TestWhichPaymentsComeBack(t *testing.T) {
	t.Parallel()
	standing, reported := paidInFull(t), paidInFull(t).after(bounced(t, 3))
	early := bounced(t, 3)
	early.BankReturn.Day = day(t, "2027-06-19")
	future := bounced(t, 3)
	future.BankReturn.Day = day(t, "2027-12-02")
	blank := bounced(t, 3)
	blank.BankReturn.Why = " "
	overpaid := granted(t).after(paid(t, 1, 456_000_00, "P1"), settledAt(t, 400_000_00))
	repaid := returned(t, 56_000_00, "T1")

	for name, c := range map[string]struct {
		in    *play
		entry Entry
		code  string
	}{
		"no payment":               {standing, bounced(t, 2), CodeEntry},
		"no entry":                 {standing, bounced(t, 0), CodeEntry},
		"a reversed payment":       {standing.after(undo(3)), bounced(t, 3), CodeEntry},
		"twice":                    {reported, bounced(t, 3), CodeEntry},
		"before the payment":       {standing, early, CodeDay},
		"tomorrow":                 {standing, future, CodeDay},
		"without a reason":         {standing, blank, CodeEntry},
		"confirmed by its author":  {reported, enteredBy(reported.last().By, review(4, true)), CodeSecond},
		"paid again unconfirmed":   {reported, paid(t, 1, 456_000_00, "P2"), CodeAbove},
		"paid again after a no":    {reported.after(review(4, false)), paid(t, 1, 456_000_00, "P2"), CodeAbove},
		"reversed meanwhile":       {reported, undo(3), CodeEntry},
		"withdrawn once confirmed": {reported.after(review(4, true)), undo(4), CodeEntry},
		"after a repayment":        {overpaid.after(repaid), bounced(t, 2), CodeEntry},
		"repaid before the review": {overpaid.after(bounced(t, 2), repaid), review(4, true), CodeEntry},
	} {
		t.Run(name, func(t *testing.T) { (&play{t, c.in.book, c.in.today}).refused(c.code, c.entry) })
	}
}

func TestWhatIsDueAfterAReturn(t *testing.T) {
	t.Parallel()
	late := on(day(t, "2027-07-06"), paid(t, 1, 456_000_00, "P1"))
	again := on(day(t, "2027-12-01"), paid(t, 1, 456_000_00, "P2"))
	half := paid(t, 1, 228_000_00, "P1")
	overpaid := granted(t).after(paid(t, 1, 456_000_00, "P1"), settledAt(t, 400_000_00))
	settled := overpaid.after(bounced(t, 2), review(4, true))

	for name, c := range map[string]struct {
		in      *play
		rows    []string
		wasLate bool
	}{
		"nothing before the review": {
			in:   paidInFull(t).after(bounced(t, 3)),
			rows: []string{"paid 45600000 2027-06-20"},
		},
		"nothing after a withdrawal and a reversal": {
			in:   paidInFull(t).after(bounced(t, 3), undo(4), undo(3)),
			rows: []string{"due 45600000 2027-07-05"},
		},
		"a timely payment has its period again": {
			in:   paidInFull(t).after(bounced(t, 3), review(4, true)),
			rows: []string{"returned 45600000 2027-06-20", "due 45600000 2027-12-25"},
		},
		"and is not late within it": {
			in:   paidInFull(t).after(bounced(t, 3), review(4, true), again),
			rows: []string{"returned 45600000 2027-06-20", "paid 45600000 2027-12-01"},
		},
		"a late one keeps its day": {
			in:      started(t).after(firstHalf(t), late, bounced(t, 3), review(4, true)),
			rows:    []string{"returned 45600000 2027-07-06", "due 45600000 2027-07-05"},
			wasLate: true,
		},
		"what is owed anyway gets no more time": {
			in:   started(t).after(firstHalf(t), half, bounced(t, 3), review(4, true)),
			rows: []string{"returned 22800000 2027-06-20", "due 45600000 2027-07-05"},
		},
		"a settled grant owes its final sum": {
			in:      settled,
			rows:    []string{"returned 45600000 2027-06-20", "due 40000000 2027-07-20"},
			wasLate: true,
		},
		"and its instalment without the settlement": {
			in:      settled.after(undo(3)),
			rows:    []string{"returned 45600000 2027-06-20", "due 45600000 2027-05-31"},
			wasLate: true,
		},
		"a repayment is deducted": {
			in:      overpaid.after(returned(t, 56_000_00, "T1")),
			rows:    []string{"paid 45600000 2027-06-20", "paid -5600000 2027-12-01"},
			wasLate: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			var rows []string
			for _, row := range c.in.book.ListPayments("c1") {
				rows = append(rows, fmt.Sprint(row.State, " ", row.Fen, " ", row.Day))
			}
			assert.Equal(t, c.rows, rows)
			assert.Equal(t, c.wasLate, c.in.book.Summary("c1").WasLate)
		})
	}
}

func TestAReturnIsListedAndPublished(t *testing.T) {
	t.Parallel()
	p := paidInFull(t).after(bounced(t, 3))
	listed := p.book.WarnedPayment("c1", p.last())
	require.NotNil(t, listed)
	assert.Contains(t, listed.Reason, "456,000.00 元（凭证 P1）")
	assert.Empty(t, p.book.releaseTag(p.last()))

	p.does(review(4, true))
	ids := slicex.Map(p.book.ocdsTransactions(ocdsRef{}, ocdsRef{}), func(o ocdsTransaction) string { return o.ID })
	assert.Equal(t, []string{"3", "3-reversal"}, ids)
	assert.NotEmpty(t, p.book.releaseTag(p.last()))

	owed := slicex.First(p.book.Obligations(), func(o Obligation) bool { return o.Kind == ToPay })
	assert.Equal(t, p.last().Seq, owed.Cause.Seq, "the duty is a new one, with its own reminders")
}

func TestAReopenedBookTakesTheRecoveryOfAnOverpayment(t *testing.T) {
	t.Parallel()
	reopening := bounced(t, 3)
	reopening.Reopens = true
	book := paidInFull(t).after(reopening, review(4, true)).book

	assert.False(t, book.IsSealedAgainst(returned(t, 1, "T1")))
	assert.False(t, book.IsSealedAgainst(writtenOff(t, 1)))
	assert.True(t, book.IsSealedAgainst(passed(t, 2)))
}
