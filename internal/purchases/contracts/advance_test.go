package contracts

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// advanced returns a contract of 510,000 yuan in two halves. Its advance of 204,000 is the first
// milestone, and is paid.
func advanced(t *testing.T) *play {
	t.Helper()
	terms := care(t)
	terms.Price, terms.Bonds = 510_000_00, nil

	half := func(name, due string) Milestone {
		return Milestone{
			Name:   name,
			Due:    day(t, due),
			SetOff: 102_000_00,
			Items:  []Item{{Name: "上门照护", Fen: 153_000_00}},
		}
	}

	terms.Milestones = []Milestone{
		{Name: "预付款", Due: day(t, "2026-12-20"), Advance: true, Items: []Item{{Name: "预付款", Fen: 204_000_00}}},
		half("上半年", "2027-05-31"),
		half("下半年", "2027-11-30"),
	}

	p := &play{t, &Book{}, day(t, "2027-12-01")}
	p.does(Entry{Agreed: &terms})
	p.does(paid(t, 1, 204_000_00, "P0"))
	return p
}

func reducedTo(t *testing.T, milestone int, fen int64) Entry {
	return accepted(t, milestone, Judged{Item: 1, Verdict: Reduced, Fen: new(fen), Why: "少做"})
}

// payAll pays what is owed, after checking that one fen more is refused.
func (p *play) payAll() {
	p.t.Helper()
	for i, s := range p.book.Stages {
		voucher := "P" + strconv.Itoa(len(p.book.Entries))
		if owed := s.Accepted - s.Paid; owed > 0 {
			p.refused(CodeAbove, paid(p.t, i+1, owed+1, voucher))
			p.does(paid(p.t, i+1, owed, voucher))
		}
	}
}

func TestReducedAcceptance_ReachesTheAdvance(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ worth, first, total int64 }{
		"nothing was done":     {0, 0, 255_000_00},
		"less than its share":  {60_000_00, 0, 315_000_00},
		"half was done":        {127_500_00, 25_500_00, 382_500_00},
		"more than is payable": {200_000_00, 98_000_00, 455_000_00},
	} {
		p := advanced(t)
		p.does(reducedTo(t, 2, tc.worth))
		require.Equal(t, tc.first, p.book.Balances[Owed], name)
		require.Zero(t, p.book.Overpayment(), name)
		require.Contains(t, p.book.BookedMilestone(2).Items[0].Note, "255,000.00 元减为", name)
		p.payAll()
		p.does(accepted(t, 3, Judged{Item: 1, Verdict: Passed}))
		p.payAll()
		require.Equal(t, tc.total, p.book.Balances[Paid], name)
		require.True(t, p.book.Finished(), name)
		require.Empty(t, p.book.FindUnrecoveredAdvances(), name)
		balanced(t, p.book)
	}
}

// overpaid returns a book whose last half was worth 2,000 yuan, so that 100,000 of the advance must come back.
func overpaid(t *testing.T) *play {
	t.Helper()
	p := advanced(t)
	p.does(accepted(t, 2, Judged{Item: 1, Verdict: Passed}))
	p.payAll()
	p.does(reducedTo(t, 3, 2000_00))
	require.Equal(t, int64(100_000_00), p.book.Overpayment())
	require.False(t, p.book.Finished())
	return p
}

func TestAdvanceThatNothingBears_ComesBack(t *testing.T) {
	t.Parallel()
	p := overpaid(t)
	p.refused(CodeAbove, Entry{Return: &Return{Fen: 100_000_01, Day: p.today, Voucher: "T1"}})
	p.does(Entry{Return: &Return{Fen: 100_000_00, Day: p.today, Voucher: "T1"}})
	require.Equal(t, int64(257_000_00), p.book.Balances[Paid])
	require.True(t, p.book.Finished())
	require.Error(t, p.try(Entry{Undo: &Undo{Seq: 5, Why: "写错"}}), "the repayment rests on the acceptance")
}

func TestWriteOff_NeedsASecondPerson(t *testing.T) {
	t.Parallel()
	p := overpaid(t)
	debt := func(fen int64, why string) Entry {
		return Entry{WriteOff: &WriteOff{Fen: fen, Day: p.today, Why: why, Pursuer: "区司法局"}}
	}
	p.does(Entry{Return: &Return{Fen: 30_000_00, Day: p.today, Voucher: "T1"}})
	p.refused(CodeAbove, debt(70_000_01, "对方已经注销"))
	p.refused(CodeEntry, debt(70_000_00, "无"))
	p.does(debt(70_000_00, "对方已经注销"))
	seq := len(p.book.Entries)
	p.refused(CodeTwice, debt(1, "对方已经注销"))
	p.refused(CodeSecond, Entry{Review: &Review{Seq: seq, Approved: true}})
	require.False(t, p.book.Finished())

	p.does(review(seq, true))
	require.True(t, p.book.Finished())
	require.Equal(t, int64(327_000_00), p.book.Balances[Paid], "the money has not come back")
	require.Contains(t, p.book.ForCase().Returns[1], "70,000.00 元转由区司法局追偿")
	p.refused(CodeAbove, Entry{Return: &Return{Fen: 70_000_01, Day: p.today, Voucher: "T2"}})
	p.does(Entry{Return: &Return{Fen: 20_000_00, Day: p.today, Voucher: "T2"}}) // the pursuer has recovered it
	require.Equal(t, int64(50_000_00), p.book.WrittenOff())
	require.True(t, p.book.Finished())

	p.does(Entry{Undo: &Undo{Seq: seq, Why: "对方又来还款"}})
	require.Equal(t, int64(50_000_00), p.book.Overpayment())
}

func TestReduction_LowersThePriceOfOpenWork(t *testing.T) {
	t.Parallel()
	p := advanced(t)
	cut := func(milestone int, fen int64) Entry {
		return Entry{
			Reduction: &Reduction{
				Signed: day(t, "2027-03-01"),
				Why:    "一个社区拆迁",
				Cuts:   []Cut{{Milestone: milestone, Item: 1, Fen: fen}},
			},
		}
	}
	p.refused(CodeMilestone, cut(1, 1))
	p.refused(CodeAbove, cut(3, 255_000_01))
	p.does(cut(3, 255_000_00))
	require.Equal(t, int64(255_000_00), p.book.Total())
	p.refused(CodeAbove, cut(2, 255_000_00)) // that is a termination
	p.does(Entry{Undo: &Undo{Seq: 3, Why: "金额写错"}})
	require.Equal(t, int64(510_000_00), p.book.Total())

	p.does(cut(3, 200_000_00))
	require.Contains(t, p.book.ForCase().Changes[1].Text, "核减合同金额 200,000.00 元")
	for _, milestone := range []int{2, 3} {
		p.does(accepted(t, milestone, Judged{Item: 1, Verdict: Passed}))
		p.payAll()
	}
	require.Equal(t, int64(310_000_00), p.book.Balances[Paid])
	require.True(t, p.book.Finished())
	balanced(t, p.book)
}

func TestAcceptanceWithoutTheAdvance_KeepsItsSumsAndIsNamed(t *testing.T) {
	t.Parallel()
	p := advanced(t)
	stored := reducedTo(t, 2, 0)
	stored.Seq, stored.Key = 3, "stored"
	var err error
	p.book, err = Fold(append(p.book.Entries, stored))
	require.NoError(t, err)
	require.False(t, p.book.FindUnrecoveredAdvances()[0].Overpaid)
	p.does(accepted(t, 3, Judged{Item: 1, Verdict: Passed}))
	p.payAll()
	require.True(t, p.book.Finished())
	found := p.book.FindUnrecoveredAdvances()
	require.True(t, found[0].Overpaid)
	require.Contains(t, found[0].Text, "最多应付 255,000.00 元，已付 357,000.00 元")
}

func TestAnAmountThatWasStoredWithoutGrossIsWhatIsOwed(t *testing.T) {
	t.Parallel()
	p := advanced(t).storedAsGiven(reducedTo(t, 2, 140_000_00))
	require.Equal(t, int64(140_000_00), p.book.Balances[Owed])
	require.Contains(t, p.book.BookedMilestone(2).Items[0].Note, "153,000.00 元减为 140,000.00 元")

	p.does(accepted(t, 3, Judged{Item: 1, Verdict: Passed}))
	p.payAll()
	found := p.book.FindUnrecoveredAdvances()[0]
	require.False(t, found.Overpaid)
	require.True(t, found.Doubtful)
	require.Contains(t, found.Text, "最多应付 497,000.00 元；如为全额，最多应付 395,000.00 元，已付 497,000.00 元")
}

func TestWorkAcceptedAtNothing_KeepsNoAdvance(t *testing.T) {
	t.Parallel()
	p := advanced(t)
	p.does(reducedTo(t, 2, 0))
	p.does(accepted(t, 3, Judged{Item: 1, Verdict: Passed}))
	p.payAll()
	require.Equal(t, int64(255_000_00), p.book.Balances[Paid])
	require.Empty(t, p.book.FindUnrecoveredAdvances())
}

func TestSplitPart_SharesItsAdvanceAmongItsMilestones(t *testing.T) {
	t.Parallel()
	terms := advanced(t).book.Terms
	part := Milestone{Due: day(t, "2027-11-30"), SetOff: 204_000_00, Items: []Item{{Fen: 306_000_00}}}
	terms.Milestones[1].SetOff, terms.Milestones[2].SetOff = 0, 0
	require.NoError(t, terms.matchParts([]Milestone{terms.Milestones[0], part}))
	p := &play{t, &Book{}, day(t, "2027-12-01")}
	p.does(Entry{Agreed: &terms})
	p.payAll()
	p.does(reducedTo(t, 2, 0))
	p.does(accepted(t, 3, Judged{Item: 1, Verdict: Passed}))
	p.payAll()
	require.Equal(t, int64(255_000_00), p.book.Balances[Paid])
}

func TestLastAuthor_IgnoresEntriesThatCompleteNothing(t *testing.T) {
	t.Parallel()
	p := started(t)
	by := func(user string, e Entry) {
		e.By = procedure.Actor{User: user}
		p.does(e)
	}
	by("accepts", accepted(t, 2, Judged{Item: 1, Verdict: Passed}))
	by("pays", paid(t, 2, 1000_00, "P1"))
	by("serves", Entry{Work: &Work{Milestone: 1, Community: "0101", Day: day(t, "2027-01-05"), Text: "上门"}})
	require.Equal(t, []string{"accepts", "pays"}, []string{p.book.LastAuthor(true), p.book.LastAuthor(false)})
}

func TestPayment_DoubtsPayeeAccountAndInvoice(t *testing.T) {
	t.Parallel()
	p := started(t)
	p.does(accepted(t, 2, Judged{Item: 1, Verdict: Passed}))

	pay := func(voucher, invoice, payee, account string) []string {
		e := paid(t, 2, 1000_00, voucher)
		e.Payment.Invoice = invoice
		e.Payment.Payee = payee
		e.Payment.Account = account
		p.does(e)
		return slicex.Map(p.book.Entries[len(p.book.Entries)-1].Warnings, func(f procedure.Finding) string {
			return f.Field
		})
	}
	require.Empty(t, pay("P1", "F1", p.book.Provider.Name, "6222 0000 1234"))
	require.Equal(t, []string{"payee", "account", "invoice"}, pay("P2", "F1", "示例-张三", "6222 0000 9999"))

	text := p.book.DescribeEntry(p.book.Entries[2], nil)
	require.Contains(t, text, "尾号 1234")
	require.NotContains(t, text, "6222")
}

// Whatever is reduced, cut and reversed, and in any order, the provider ends with the value of the accepted work.
func TestAdvance_IsAlwaysSetOffInTheEnd(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(6, 2))
	for range 150 {
		p := advanced(t)
		for !p.book.IsAllJudged() {
			m := 2 + r.IntN(2)
			fen := r.Int64N(p.book.Stages[m-1].Items[0].Price() + 1)
			tries := []Entry{
				reducedTo(t, m, fen),
				accepted(t, m, Judged{Item: 1, Verdict: Passed}),
				{
					Reduction: &Reduction{
						Signed: day(t, "2027-03-01"),
						Why:    "少做",
						Cuts:   []Cut{{Milestone: m, Item: 1, Fen: fen}},
					},
				},
				{Undo: &Undo{Seq: 2 + r.IntN(len(p.book.Entries)), Why: "写错"}},
			}
			if p.try(tries[r.IntN(len(tries))]) == nil && r.IntN(2) == 0 {
				p.payAll()
			}

			balanced(t, p.book)
		}

		p.payAll()
		worth := p.book.Stages[1].Items[0].Worth + p.book.Stages[2].Items[0].Worth
		require.Equal(t, worth, p.book.Balances[Paid]-p.book.Overpayment())
	}
}

func TestAnAdvanceIsSetOffAgainstThePartThatItWasTakenFrom(t *testing.T) {
	t.Parallel()
	p := registered(t, func(c *Terms) {
		c.Milestones[1].Items[0].Fen -= 100
		c.Milestones = append(c.Milestones, Milestone{
			Name:    "预付",
			Due:     c.Signed,
			Advance: true,
			Items:   []Item{{Name: "启动", Fen: 100}},
		})
		require.NoError(t, c.matchParts(care(t).Milestones))
	})
	require.Equal(t, int64(100), p.book.Stages[1].Items[0].SetOff)
	require.Zero(t, p.after(reducedTo(t, 2, 0)).book.Balances[Owed], "an unpaid advance for worthless work")
	require.Equal(t, int64(456_000_00), p.after(passed(t, 2)).book.BookedMilestone(2).Items[0].Taken)
}

func TestANetReductionIsDoubtfulOnceMoreThanItsFullValueIsPaid(t *testing.T) {
	t.Parallel()
	// worth at least 255,001 yuan, of which 204,000 are paid
	p := advanced(t).storedAsGiven(reducedTo(t, 2, 1_00)).after(passed(t, 3))
	for fen, want := range map[int64]bool{51_001_00: false, 51_001_01: true} {
		found := p.after(paid(t, 3, fen, "P1")).book.FindUnrecoveredAdvances()
		require.Len(t, found, 1)
		require.Equal(t, want, found[0].Doubtful)
	}
	require.Empty(t, p.after(undo(2), voided()).book.FindUnrecoveredAdvances())
	require.Empty(t, p.after(undo(4), terminated(t, 0)).book.FindUnrecoveredAdvances())
}

func TestTheLedgerOwesWhatIsLeftAfterTheAdvance(t *testing.T) {
	t.Parallel()
	reduced := advanced(t).after(reducedTo(t, 2, 2000_00))
	for name, test := range map[string]struct {
		in    *play
		owed  int64
		payBy string
	}{
		"the second half bears what the first cannot": {reduced.after(passed(t, 3)), 53_000_00, "2027-07-05"},
		"the reduction is reversed":                   {reduced.after(passed(t, 3), undo(3)), 153_000_00, "2027-07-05"},
		"the advance covers both halves":              {reduced.after(reducedTo(t, 3, 202_000_00)), 0, ""},
	} {
		t.Run(name, func(t *testing.T) {
			row := test.in.book.Summary("c1")
			require.Equal(t, test.owed, row.Owed)
			require.Equal(t, test.payBy, row.PayBy.String())
		})
	}
}

// storedAsGiven returns a copy of p with entries as earlier releases stored them: without the marks of setMarks.
func (p *play) storedAsGiven(entries ...Entry) *play {
	p.t.Helper()
	all := slices.Clone(p.book.Entries)
	for _, e := range entries {
		e.Seq = len(all) + 1
		all = append(all, e)
	}

	book, err := Fold(all)
	require.NoError(p.t, err)
	return &play{p.t, book, p.today}
}

func TestAnAcceptanceThatWasStoredAsGivenMayBeRepeated(t *testing.T) {
	t.Parallel()
	nothing := reducedTo(t, 2, 0)
	nothing.Key = "first"
	p := advanced(t).storedAsGiven(nothing)

	require.Same(t, p.book, p.after(nothing).book)
}

func TestWhichStoredAcceptancesHaveOverpaid(t *testing.T) {
	t.Parallel()
	// Without its first half the contract is worth 255,000 yuan, and 204,000 are paid in advance.
	halved := advanced(t).storedAsGiven(reducedTo(t, 2, 0))
	completed := halved.storedAsGiven(passed(t, 3))
	reducedAgain := halved.storedAsGiven(reducedTo(t, 3, 100_000_00))
	for name, test := range map[string]struct {
		in       *play
		overpaid []bool
	}{
		"exactly its worth is paid":           {completed.after(paid(t, 3, 51_000_00, "P1")), []bool{false}},
		"one fen more is paid":                {completed.after(paid(t, 3, 51_000_01, "P1")), []bool{true}},
		"a reduction in part is not to blame": {reducedAgain, []bool{true, false}},
	} {
		t.Run(name, func(t *testing.T) {
			found := test.in.book.FindUnrecoveredAdvances()
			require.Equal(t, test.overpaid, slicex.Map(found, func(a UnrecoveredAdvance) bool { return a.Overpaid }))
		})
	}

	require.NotContains(t, halved.book.FindUnrecoveredAdvances()[0].Text, "如为全额", "0 yuan has only one meaning")
}

func TestAnotherWriteOffMayFollowAReviewedOne(t *testing.T) {
	t.Parallel()
	first := overpaid(t).after(writtenOff(t, 40_000_00))
	seq := first.last().Seq
	attempts{
		"the first was approved": {first.after(review(seq, true)), writtenOff(t, 60_000_00), ""},
		"the first was refused":  {first.after(review(seq, false)), writtenOff(t, 100_000_00), ""},
	}.check(t)
}
