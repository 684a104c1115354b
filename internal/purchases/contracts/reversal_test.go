package contracts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
)

func undo(seq int) Entry { return Entry{Undo: &Undo{Seq: seq, Why: "写错"}} }

func review(seq int, approved bool) Entry {
	return Entry{By: procedure.Actor{User: "shao"}, Review: &Review{Seq: seq, Approved: approved, Why: "已核对批复"}}
}

func supplement(t *testing.T) Entry {
	return Entry{
		Supplement: &Supplement{
			Number:    "B-1",
			Signed:    day(t, "2027-05-01"),
			Why:       "示例-周六提出新增两栋楼",
			Milestone: Milestone{Name: "新增", Due: day(t, "2027-11-30"), Items: []Item{{Name: "上门照护", Fen: 91_200_00}}},
		},
	}
}

func termination(t *testing.T) Entry {
	return Entry{
		Termination: &Termination{
			Ground: ProviderQuit,
			Day:    day(t, "2027-08-01"),
			Why:    "来函停业",
			PayBy:  day(t, "2027-08-31"),
		},
	}
}

// Each kind of entry can be reversed once, which restores the book, and can then be made again.
func TestEveryEntryIsReversed(t *testing.T) {
	t.Parallel()
	for name, e := range map[string]Entry{
		"work": {
			Work: &Work{
				Milestone: 2,
				Community: "0101",
				Day:       day(t, "2027-07-10"),
				People:    36,
				Text:      "照护",
				Asked:     3,
				Satisfied: new(int64(2)),
				Opinion:   "好",
			},
		},
		"acceptance":  accepted(t, 1, Judged{Item: 2, Verdict: Reduced, Fen: new(int64(1)), Why: "少做"}),
		"payment":     paid(t, 1, 100, "P1"),
		"supplement":  supplement(t),
		"change":      {Change: &Change{Milestone: 2, Due: day(t, "2027-11-20"), Why: "提前"}},
		"fund":        {Fund: &Fund{Year: 2027, Fen: 100, Basis: "调整〔2027〕9号"}},
		"refund":      {Refund: &Refund{Kind: PerformanceBond, Day: day(t, "2027-12-01"), Kept: 100, Why: "违约"}},
		"termination": termination(t),
	} {
		p := started(t)
		p.does(accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Rework, Why: "只完成六成"}))
		before := p.book
		p.does(e)
		if e.Fund != nil {
			p.does(review(3, true))
		}

		p.refused(CodeEntry, Entry{Undo: &Undo{Seq: 3, Why: " "}})
		p.does(undo(3))
		p.refused(CodeEntry, undo(3))

		p.refused(CodeEntry, undo(len(p.book.Entries)))
		require.Equal(t, before.Balances, p.book.Balances, name)
		require.Equal(t, before.Stages, p.book.Stages[:2], name)
		require.Equal(t, before.Funds, p.book.Funds, name)
		require.Equal(t, before.Summary("c"), p.book.Summary("c"), name)

		told := p.book.ForCase()
		require.Equal(t, e.Supplement != nil || e.Change != nil, len(told.Changes) == 1, name)
		told.Changes = nil
		require.Equal(t, before.ForCase(), told, name)
		for _, kept := range p.book.Entries {
			require.NotEmpty(t, p.book.DescribeEntry(kept, func(string) string { return "" }), name)
		}

		p.does(e)
	}
}

func TestReversalLeavesNoImpossibleBook(t *testing.T) {
	t.Parallel()
	p := started(t)
	p.refused(CodeEntry, undo(1))
	p.does(Entry{Change: &Change{Milestone: 1, Due: day(t, "2027-05-20"), Why: "提前"}})
	p.does(accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Rework, Why: "少"}))
	p.does(accepted(t, 1, Judged{Item: 2, Verdict: Passed}))
	p.does(paid(t, 1, 400_000_01, "P1"))
	p.refused(CodeEntry, undo(2)) // the acceptances rest on it
	p.refused(CodeEntry, undo(3)) // so does the second on the first
	p.refused(CodeAbove, undo(4)) // one fen of it is paid
	p.does(undo(5))
	p.does(paid(t, 1, 400_000_00, "P1"))
	p.does(undo(4))
	p.refused(CodeAbove, undo(3))

	p.does(supplement(t)) // 9
	p.does(accepted(t, 3, Judged{Item: 1, Verdict: Passed}))
	p.refused(CodeEntry, undo(9))
	p.does(undo(10))
	p.does(undo(9))
	p.refused(CodeMilestone, accepted(t, 3, Judged{Item: 1, Verdict: Passed}))

	p.does(accepted(t, 1, Judged{Item: 2, Verdict: Passed})) // 13
	p.does(termination(t))
	p.refused(CodeEntry, undo(13))
	p.does(on(p.today, paid(t, 1, 1, "P2")))
	p.refused(CodeEntry, undo(14))
	p.does(undo(15))
	p.does(undo(14))
	p.does(undo(13))
}

func TestAddedBudget(t *testing.T) {
	t.Parallel()
	p := started(t)
	fund := func(year int, fen int64, basis string) Entry { return Entry{Fund: &Fund{year, fen, basis}} }
	p.refused(CodeBudget, fund(2027, 99_999_999_00, "调整〔2027〕9号"))
	p.refused(CodeBudget, fund(2027, 300_000_01, "调整〔2027〕9号"))
	p.refused(CodeBudget, fund(2027, 100, "无"))
	p.refused(CodeBudget, fund(2029, 100, "调整〔2027〕9号"))
	p.does(fund(2027, 300_000_00, "调整〔2027〕9号"))
	p.refused(CodeTwice, fund(2027, 300_000_00, "调整〔2027〕9号"))
	p.refused(CodeBudget, fund(2027, 1, "调整〔2027〕10号")) // what awaits its review counts
	require.Equal(t, int64(660_000_00), p.book.FundsOf(2027))
	p.refused(CodeSecond, Entry{Review: &Review{Seq: 2, Approved: true}})
	p.refused(CodeEntry, Entry{By: procedure.Actor{User: "shao"}, Review: &Review{Seq: 2}})
	p.does(review(2, false))
	p.refused(CodeEntry, review(2, true))
	require.Equal(t, int64(660_000_00), p.book.FundsOf(2027))

	p.today = day(t, "2029-01-10")
	p.does(accepted(t, 2, Judged{Item: 1, Verdict: Passed}))
	p.does(fund(2029, 500, "结转〔2029〕1号")) // 5
	p.book.Entries[4].At = p.today.Start()
	p.refused(CodeBudget, on(p.today, paid(t, 2, 500, "P1")))
	isHeldUp := func(o Obligation) bool { return o.Of == "2" && o.Review == 5 }
	require.Equal(t, 1, slicex.Count(p.book.Obligations(), isHeldUp), "the reviewer is asked, and not the cashier")
	p.does(review(5, true))
	require.Zero(t, slicex.Count(p.book.Obligations(), isHeldUp))
	p.does(on(p.today, paid(t, 2, 500, "P1")))
	p.refused(CodeBudget, undo(5))

	terms := care(t)
	stored, err := Fold([]Entry{{Seq: 1, Agreed: &terms}, {Seq: 2, Fund: &Fund{2027, 99_999_999_00, "文"}}})
	require.NoError(t, err)
	require.Equal(t, int64(660_000_00+99_999_999_00), stored.FundsOf(2027), "an earlier release needed no review")
	terms.Funds[1].Fen = terms.Budget + 1
	(&play{t, &Book{}, terms.Signed}).refused(CodeBudget, Entry{Agreed: &terms})
}

func TestMembersAndGroupAreChecked(t *testing.T) {
	t.Parallel()
	terms, p := care(t), &play{t, &Book{}, day(t, "2027-12-01")}
	lead := purchases.ConsortiumMember{Name: terms.Provider.Name, Code: terms.Provider.Code, Share: 60}
	other := purchases.ConsortiumMember{Name: "示例-邻里家政", Code: "91350100M000100Y43", Share: 40}
	for _, members := range [][]purchases.ConsortiumMember{
		{lead},
		{other, lead},
		{lead, {Name: "乙", Code: lead.Code}},
		{lead, {Name: "乙", Code: "1"}},
		{lead, {Name: "乙", Code: other.Code, Share: 41}},
		{lead, {Name: "乙", Code: other.Code, Share: -1}},
	} {
		terms.Provider.Members = members
		p.refused(CodeTerms, Entry{Agreed: &terms})
	}
	terms.Provider.Members = []purchases.ConsortiumMember{lead, other}
	p.does(Entry{Agreed: &terms})
	require.Contains(t, p.book.Summary("c").Provider, other.Name)

	e := accepted(t, 2, Judged{Item: 1, Verdict: Passed})
	e.Acceptance.Group = []string{"王一", "王一"}
	p.refused(CodeEntry, e)
	e.Acceptance.Group = []string{"王一", "李二"}
	p.does(e)
	require.Equal(t, e.Acceptance.Group, p.book.BookedMilestone(2).Group)

	p.does(termination(t))
	_, err := p.book.Restates(undo(3), purchases.Taken{})
	require.NoError(t, err)
	_, err = p.book.Restates(undo(3), purchases.Taken{FinalSum: true})
	require.ErrorContains(t, err, "不得再冲销")
}

// The answers of earlier releases are matched by these lines. In other words, a published change would be due again,
// and its reversal never.
func TestPublishedChangesKeepTheirWords(t *testing.T) {
	t.Parallel()
	b := &Book{Stages: []Stage{{Milestone: Milestone{Name: "全年"}}}}
	require.Equal(t, "2027年5月1日（周六）签订补充合同 B-1，增加 91,200.00 元：示例-周六提出新增两栋楼", b.DescribeEntry(supplement(t), nil))
	require.Equal(t, "“全年”改为2027年11月20日（周六）完成：提前",
		b.DescribeEntry(Entry{Change: &Change{Milestone: 1, Due: day(t, "2027-11-20"), Why: "提前"}}, nil))
}

func TestChangeThatIsEnteredAgainKeepsItsKey(t *testing.T) {
	t.Parallel()
	p := started(t)
	moved := func(due string) Entry { return Entry{Change: &Change{Milestone: 1, Due: day(t, due), Why: "提前"}} }
	p.does(moved("2027-05-20"))
	p.does(undo(2))
	p.does(moved("2027-05-20"))
	p.does(moved("2027-05-10"))
	changes := p.book.ForCase().Changes
	require.True(t, changes[0].Revokes)
	require.Equal(t, changes[0].Key, changes[1].Key)
	require.NotEqual(t, changes[1].Key, changes[2].Key)
}

func TestAnEntryIsReversedAfterThoseThatRestOnIt(t *testing.T) {
	t.Parallel()
	const rests = "依据本笔记录"
	play, debt := started(t), overpaid(t)
	cut := func(milestone int) Entry { return cutBy(t, Cut{milestone, 1, 1}) }
	move := func(milestone int) Entry { return moved(t, milestone, "2027-05-01") }
	back, off := returned(t, 1, "T1"), writtenOff(t, 1)

	attempts{
		"acceptance, repayment":          {in: debt.after(back), entry: undo(5), says: rests},
		"payment, repayment":             {in: debt.after(back), entry: undo(4), says: rests},
		"two repayments":                 {in: debt.after(back, returned(t, 1, "T2")), entry: undo(6), says: ""},
		"acceptance, write-off":          {in: debt.after(off), entry: undo(5), says: rests},
		"acceptance, rejected write-off": {in: debt.after(off, review(6, false)), entry: undo(5), says: doubt + "减少"},
		"a rejected write-off":           {in: debt.after(off, review(6, false)), entry: undo(6), says: "无法冲销"},
		"reduction, repayment": {
			in:    advanced(t).after(cutBy(t, Cut{2, 1, 255_000_00}, Cut{3, 1, 100_000_00}), back),
			entry: undo(3),
			says:  rests,
		},
		"termination, write-off": {in: advanced(t).after(termination(t), off), entry: undo(3), says: rests},
		"settlement, write-off": {
			in:    granted(t).after(paid(t, 1, 1, "P1"), settledAt(t, 0), off),
			entry: undo(3),
			says:  rests,
		},
		"settlement, payment": {
			in:    granted(t).after(settledAt(t, 1), paid(t, 2, 1, "P1")),
			entry: undo(2),
			says:  rests,
		},
		"termination, payment": {
			in:    play.after(firstHalf(t), termination(t), paid(t, 1, 1, "P1")),
			entry: undo(3),
			says:  rests,
		},
		"supplement, its reduction":     {in: play.after(supplement(t), cut(3)), entry: undo(2), says: rests},
		"supplement, another reduction": {in: play.after(supplement(t), cut(2)), entry: undo(2), says: ""},
		"supplement, its work":          {in: play.after(supplement(t), served(t, 3)), entry: undo(2), says: rests},
		"a rejected supplement": {
			in:    play.after(pending(supplement(t)), review(2, false)),
			entry: undo(2),
			says:  "",
		},
		"two reductions":               {in: play.after(cut(2), cut(2)), entry: undo(2), says: rests},
		"reductions of two milestones": {in: play.after(cut(1), cut(2)), entry: undo(2), says: ""},
		"reduction, its acceptance":    {in: play.after(cut(2), passed(t, 2)), entry: undo(2), says: rests},
		"reduction, other entries":     {in: play.after(cut(1), passed(t, 2), served(t, 1)), entry: undo(2), says: ""},
		"two acceptances":              {in: play.after(sentBack(t, 2), passed(t, 2)), entry: undo(2), says: rests},
		"acceptance, other entries": {
			in:    play.after(sentBack(t, 2), served(t, 2), cut(1), firstHalf(t)),
			entry: undo(2),
			says:  "",
		},
		"two new days":            {in: play.after(move(2), move(2)), entry: undo(2), says: rests},
		"new day, its acceptance": {in: play.after(move(2), passed(t, 2)), entry: undo(2), says: rests},
		"new day, other entries":  {in: play.after(move(2), move(1), served(t, 2)), entry: undo(2), says: ""},
		"no such entry":           {in: play, entry: undo(2), says: "无法冲销"},
		"a review":                {in: unreviewed(t).after(review(1, true)), entry: undo(2), says: "无法冲销"},
		"rejected budget": {
			in:    play.after(funded(2027, 1), review(2, false)),
			entry: undo(2),
			says:  "无法冲销",
		},
		"two payments": {
			in:    play.after(passed(t, 2), paid(t, 2, 1, "P1"), paid(t, 2, 1, "P2")),
			entry: undo(3),
			says:  doubt + "被冲销",
		},
		"work, termination": {in: play.after(served(t, 1), termination(t)), entry: undo(2), says: ""},
		"refund, termination": {
			in:    play.after(refunded(t, BidBond), termination(t)),
			entry: undo(2),
			says:  doubt + "被冲销",
		},
		"pending budget, termination": {in: play.after(funded(2027, 1), termination(t)), entry: undo(2), says: ""},
		"budget, termination": {
			in:    play.after(funded(2027, 1), review(2, true), termination(t)),
			entry: undo(2),
			says:  "第 4 笔解除合同",
		},
		"pending supplement, termination": {
			in:    play.after(pending(supplement(t)), termination(t)),
			entry: undo(2),
			says:  "第 3 笔解除合同",
		},
	}.check(t)
	require.False(t, play.after(served(t, 1), voided()).book.Undoable(2))
}

func TestAReversalKeepsTheOtherEntries(t *testing.T) {
	t.Parallel()
	p := started(t).after(
		served(t, 1),
		served(t, 2),
		moved(t, 1, "2027-05-01"),
		moved(t, 2, "2027-11-01"),
		cutBy(t, Cut{1, 1, 1}, Cut{2, 1, 2}),
	)

	for _, e := range []Entry{
		served(t, 1),
		moved(t, 1, "2027-05-02"),
		cutBy(t, Cut{1, 1, 4}),
		firstHalf(t),
		termination(t),
	} {
		assert.Equal(t, p.book.Stages, p.after(e, undo(7)).book.Stages, e.What())
	}

	require.Zero(t, p.after(termination(t), undo(2), undo(7)).book.Stages[0].Served)
	require.Equal(t, p.book.Balances, p.after(pending(prepaidSupplement(t)), review(7, true), undo(7)).book.Balances)
	require.Equal(t, granted(t).book.Stages, granted(t).after(settledAt(t, 1), undo(2)).book.Stages)
}

func TestAReversalRestoresTheBalances(t *testing.T) {
	t.Parallel()
	before := started(t)
	for name, entries := range map[string][]Entry{
		"of a reviewed supplement": {pending(supplement(t)), review(2, true), undo(2)},
		"of a termination":         {termination(t), undo(2)},
	} {
		t.Run(name, func(t *testing.T) {
			book := before.after(entries...).book
			require.Equal(t, before.book.Balances, book.Balances)
			require.Zero(t, book.Freed)
		})
	}
}
