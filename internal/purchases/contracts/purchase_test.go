package contracts

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// TestForCase: a purchase reads from the book what was judged, what is owed and what is left to do, by the days that
// were agreed at first.
func TestForCase(t *testing.T) {
	t.Parallel()
	p := started(t)
	p.does(Entry{
		Work: &Work{
			Milestone: 1,
			Community: "0101",
			Day:       day(t, "2027-01-10"),
			People:    5,
			Text:      "照护",
			Asked:     4,
			Satisfied: new(int64(3)),
			Opinion:   "准时",
		},
	})
	require.Equal(t, []Heard{{"0101", "准时"}}, p.book.Stages[0].Heard)
	require.Equal(t, []int64{4, 3}, []int64{p.book.Stages[0].Asked, p.book.Stages[0].Satisfied})
	require.True(t, p.book.ForCase().Milestones[0].Unjudged)

	p.does(Entry{Change: &Change{Milestone: 1, Due: day(t, "2027-06-30"), Why: "来不及"}})
	p.does(accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Rework, Why: "只完成六成"}))
	p.does(paid(t, 1, 100_000_00, "P1"))
	p.does(paid(t, 1, 1, "P2"))
	p.does(Entry{Undo: &Undo{Seq: 6, Why: "写错"}})

	told := p.book.ForCase()
	require.Equal(t, purchases.BookedMilestone{
		Name:      "上半年",
		Due:       day(t, "2027-05-31"),
		Owed:      300_000_00,
		Judged:    time.Unix(1, 0),
		Asked:     40,
		Satisfied: 37,
		Day:       day(t, "2027-06-03"),
		Opinion:   "助浴预约太难",
		PayBy:     day(t, "2027-07-05"),
		Items: []purchases.AcceptedItem{
			{Name: "上门照护", Passed: true, Standard: "每月 400 人次", Fen: 400_000_00, Taken: 400_000_00},
			{Name: "助浴", Note: "只完成六成", Fen: 56_000_00},
		},
		Payments: []string{"2027年6月20日（周日）支付 100,000.00 元（“上半年”），凭证 P1。"},
		PaidOn:   day(t, "2027-06-20"),
	}, told.Milestones[0])
	require.Equal(t, []string{
		"支付“上半年” 300,000.00 元", "“上半年”完成并验收", "“下半年”完成并验收", "退还投标保证金 10,000.00 元", "退还履约保证金 45,600.00 元",
	}, told.Left)
}

func TestProposedBudgetYear(t *testing.T) {
	t.Parallel()
	c := purchases.SignedContract{
		BudgetLine: "部门预算",
		Budget:     500_000_00,
		Signed:     day(t, "2026-12-14"),
		Term:       rules.Term{From: "2027-01-01", Until: "2027-12-31"},
		Parts:      []purchases.ContractPart{{Due: day(t, "2027-12-31"), Fen: 400_000_00}},
	}
	require.Equal(t, []Fund{{2027, 500_000_00, "部门预算"}}, FromPurchase("", c).Funds)
	c.Parts = append(c.Parts, purchases.ContractPart{Due: day(t, "2026-12-28"), Fen: 100_000_00, Advance: true})
	require.Equal(t, 2026, FromPurchase("", c).Funds[0].Year)
}

// TestCarryOver: the rest of a budget pays in the next year, once, and not in the year after.
func TestCarryOver(t *testing.T) {
	t.Parallel()
	p := &play{t, &Book{}, day(t, "2028-01-10")}
	terms := care(t)
	terms.Funds = []Fund{{Year: 2026, Fen: 100_000_00, Basis: "部门预算"}}
	p.does(Entry{Agreed: &terms})
	p.does(accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Passed}))
	p.refused(CodeBudget, Entry{Payment: &Payment{Milestone: 1, Fen: 1, Day: p.today, Voucher: "P0"}})
	p.does(paid(t, 1, 60_000_00, "P1"))
	p.refused(CodeBudget, paid(t, 1, 40_000_01, "P2"))
	p.does(paid(t, 1, 40_000_00, "P2"))
	require.Equal(t, []int64{100_000_00, 0}, []int64{p.book.DrawnFrom(2026), p.book.Balances[Funds]})
}

func TestOnlyAPurchaseBelowTheLimitIsAcceptedWithoutRecipients(t *testing.T) {
	t.Parallel()
	unheard := func(satisfied int64) Entry {
		e := accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Passed})
		e.Acceptance.Asked = 0
		e.Acceptance.Satisfied = satisfied
		e.Acceptance.Opinion = ""
		return e
	}
	p := started(t)
	p.refused(CodeOpinion, unheard(0))
	p.book.Channel = rules.BelowLimit
	p.refused(CodeOpinion, unheard(1))
	p.does(unheard(0))
	require.NotContains(t, p.book.DescribeEntry(p.book.Entries[1], nil), "服务对象")
}

func TestASigningFillsInWhatItsCaseLeavesOpen(t *testing.T) {
	t.Parallel()
	c := purchases.SignedContract{ProviderCode: strings.ToLower(otherCode), Term: care(t).Term}
	terms := FromSigning(caseNumber, "XW-01", c, limits(t))
	require.Equal(t, caseNumber, terms.Number)
	require.Equal(t, "XW-01", terms.Unit)
	require.Equal(t, 30, terms.PayWithin)
	require.Equal(t, otherCode, terms.Provider.Code)
	require.Empty(t, terms.Bonds)
	require.Empty(t, terms.Funds)
	c.Bond, c.PayWithin = 1, 10
	require.Equal(t, []Bond{{PerformanceBond, 1, day(t, "2027-12-10")}},
		FromSigning(caseNumber, "XW-01", c, limits(t)).Bonds)

	p := unregistered(t).after(Entry{Agreed: new(care(t)), FromSigning: true})
	require.True(t, p.book.FollowsCase())
	require.False(t, p.after(served(t, 1)).book.FollowsCase())
	require.False(t, started(t).book.FollowsCase())

	reviewed := unregistered(t).after(Entry{Agreed: new(care(t)), FromSigning: true, Pending: true}, review(1, true))
	require.True(t, reviewed.book.FollowsCase())
	require.False(t, reviewed.after(served(t, 1)).book.FollowsCase())
}

func TestACaseReadsWhatIsLeftToSettle(t *testing.T) {
	t.Parallel()
	type sums struct {
		reduced, paid, owed, back int64
		returns                   int
		writtenOff                bool
		by                        string
		step                      purchases.SettleStep
	}

	owed, ended := started(t).after(reducedTo(t, 2, 7), paid(t, 2, 1, "P1")), advanced(t).after(termination(t))
	for name, c := range map[string]struct {
		in   *play
		want sums
	}{
		"nothing yet": {unreviewed(t), sums{}},
		"the review": {
			unreviewed(t).after(passed(t, 2)),
			sums{owed: 456_000_00, by: "2027-07-05", step: purchases.StepReview},
		},
		"a payment": {
			owed.after(paid(t, 2, 2, "P2"), undo(4)),
			sums{reduced: 455_999_93, paid: 1, owed: 6, by: "2027-07-05"},
		},
		"paid after the end": {owed.after(termination(t), paid(t, 2, 6, "P2")), sums{reduced: 911_999_93, paid: 1}},
		"a repayment": {
			ended.after(returned(t, 1, "T1"), returned(t, 2, "T2"), undo(5)),
			sums{
				reduced: 510_000_00,
				paid:    204_000_00,
				back:    203_999_99,
				returns: 1,
				by:      "2027-08-31",
				step:    purchases.StepRecover,
			},
		},
		"a rejected write-off": {
			overpaid(t).after(writtenOff(t, 1), review(6, false)),
			sums{
				reduced: 253_000_00,
				paid:    357_000_00,
				back:    100_000_00,
				by:      "2027-07-05",
				step:    purchases.StepRecover,
			},
		},
		"written off": {
			ended.after(writtenOff(t, 204_000_00), review(4, true)),
			sums{reduced: 510_000_00, paid: 204_000_00, returns: 1, writtenOff: true},
		},
	} {
		b := c.in.book.ForCase()
		assert.Equal(t, c.want, sums{
			b.Reduced,
			b.PaidBefore,
			b.Owed,
			b.Back,
			len(b.Returns),
			b.WrittenOff,
			b.SettleBy.String(),
			b.SettleStep,
		}, name)
	}

	require.Equal(t, new(int64(7)), owed.after(termination(t)).book.ForCase().Spent)
}

func TestACaseReadsEachMilestoneByItself(t *testing.T) {
	t.Parallel()
	p, e := started(t), firstHalf(t)
	e.Said = []string{"准时"}
	b := p.after(e, paid(t, 1, 456_000_00, "P1"), on(p.today, reducedTo(t, 2, 0))).book

	first, second := b.MilestoneOf(e), b.BookedMilestone(2)
	require.Equal(t, "2027-06-03", first.Day.String())
	require.Equal(t, "2027-07-05", first.PayBy.String())
	require.Equal(t, e.Said, first.Said)
	require.Zero(t, second.PayBy)
	require.Empty(t, second.Payments)
	require.Contains(t, second.Items[0].Note, "456,000.00 元减为 0.00 元")
	require.True(t, p.after(cutBy(t, Cut{2, 1, 456_000_00})).book.BookedMilestone(2).Items[0].Dropped)
	require.Zero(t, b.BookedMilestone(0))
	require.Zero(t, b.BookedMilestone(3))
	for _, m := range advanced(t).after(termination(t)).book.ForCase().Milestones {
		require.Empty(t, m.Items, "nobody has judged an advance or stopped work")
		require.Equal(t, !m.Advance, m.Stopped)
	}
}

func TestWhichEntriesRestateWhatTheCaseHasRecorded(t *testing.T) {
	t.Parallel()
	type taken = purchases.Taken
	for name, c := range map[string]struct {
		entry                  Entry
		taken                  taken
		added, reversed, final bool
	}{
		"a new acceptance":  {passed(t, 2), taken{Paid: true}, false, false, false},
		"an assessment":     {passed(t, 2), taken{Assessed: true}, false, true, false},
		"an acceptance":     {passed(t, 2), taken{Accepted: true}, true, true, false},
		"a payment":         {paid(t, 2, 1, "P1"), taken{Paid: true, FinalSum: true}, true, true, false},
		"a repayment":       {returned(t, 1, "T1"), taken{Returned: true}, true, true, false},
		"a write-off":       {writtenOff(t, 1), taken{Returned: true}, true, true, false},
		"a settlement":      {settledAt(t, 1), taken{Settled: true}, true, true, false},
		"a paid settlement": {settledAt(t, 1), taken{FinalSum: true}, false, false, true},
		"a termination":     {termination(t), taken{FinalSum: true, Returned: true}, false, false, true},
	} {
		b := &Book{Entries: []Entry{c.entry}}
		added, err := b.Restates(c.entry, c.taken)
		require.NoError(t, err, name)
		reversed, err := b.Restates(undo(1), c.taken)
		assert.Equal(t, []bool{c.added, c.reversed, c.final}, []bool{added, reversed, err != nil}, name)
	}

	e := undo(2)
	e.Restates = true
	told := started(t).after(passed(t, 2), e).book.ForCase()
	require.Empty(t, told.Changes)
	require.Len(t, told.Restatements, 1)

	r := told.Restatements[0]
	require.Equal(t, "下半年", r.Milestone)
	require.True(t, r.Acceptance)
	require.Equal(t, "合同 HT-2026-08 第 3 笔：", r.Reference)
}

func TestWhoHasLastJudgedOrSettled(t *testing.T) {
	t.Parallel()
	judged := started(t).after(passed(t, 2))
	for name, test := range map[string]struct {
		later        Entry // of shao, after the acceptance of zhou
		ofAcceptance bool
		author       string
	}{
		"a reduction judges the work": {cutBy(t, Cut{Milestone: 1, Item: 1, Fen: 1}), true, "shao"},
		"a new day settles nothing":   {moved(t, 1, "2027-06-30"), false, "zhou"},
		"nor does added budget":       {funded(2027, 1), false, "zhou"},
	} {
		t.Run(name, func(t *testing.T) {
			book := judged.after(enteredBy(procedure.Actor{User: "shao"}, test.later)).book
			require.Equal(t, test.author, book.LastAuthor(test.ofAcceptance))
		})
	}
}

func TestACaseHearsOfARefusedPaymentOnlyWhereSomethingIsOwed(t *testing.T) {
	t.Parallel()
	left := unreviewed(t).after(passed(t, 2), review(Registration, false)).book.ForCase().Left
	require.Contains(t, left, "“下半年”复核未通过，不得支付")
	require.NotContains(t, left, "“上半年”复核未通过，不得支付")
}
