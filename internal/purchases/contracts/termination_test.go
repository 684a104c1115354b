package contracts

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

// quarterly has an advance of 100,000 yuan and four quarters of 200,000, of which the first is accepted.
func quarterly(t *testing.T, advancePaid int64) *play {
	t.Helper()
	terms := care(t)
	terms.Price, terms.Bonds = 900_000_00, nil
	terms.Milestones = []Milestone{
		{Name: "预付款", Due: day(t, "2026-11-30"), Advance: true, Items: []Item{{Name: "启动", Fen: 100_000_00}}},
	}
	for _, due := range []string{"2027-02-28", "2027-05-31", "2027-08-31", "2027-11-30"} {
		terms.Milestones = append(terms.Milestones, Milestone{
			Name:  due,
			Due:   day(t, due),
			Items: []Item{{Name: "照护", Fen: 200_000_00}},
		})
	}

	p := &play{t, &Book{}, day(t, "2027-06-20")}
	p.does(Entry{Agreed: &terms})
	if advancePaid > 0 {
		p.does(paid(t, 1, advancePaid, "Y1"))
	}

	return p
}

func terminated(t *testing.T, earned int64) Entry {
	return Entry{
		Termination: &Termination{
			Ground: ProviderQuit,
			Day:    day(t, "2027-06-10"),
			Why:    "来函停业",
			Earned: &earned,
			PayBy:  day(t, "2027-07-12"),
		},
	}
}

func TestTerminationSettles(t *testing.T) {
	t.Parallel()
	// in yuan
	for name, test := range map[string]struct{ advancePaid, accepted, paid, earned, owed, back, freed int64 }{
		"nothing was done":                 {freed: 960_000},
		"the whole advance comes back":     {advancePaid: 100_000, back: 100_000, freed: 860_000},
		"accepted work is paid":            {accepted: 200_000, owed: 200_000, freed: 760_000},
		"the advance is set off":           {advancePaid: 100_000, accepted: 200_000, owed: 100_000, freed: 760_000},
		"the advance beyond it comes back": {advancePaid: 100_000, accepted: 30_000, back: 70_000, freed: 860_000},
		"both were paid": {
			advancePaid: 100_000,
			accepted:    200_000,
			paid:        200_000,
			back:        100_000,
			freed:       660_000,
		},
		"a quarter of the advance is price": {
			advancePaid: 100_000,
			accepted:    200_000,
			paid:        200_000,
			earned:      25_000,
			back:        75_000,
			freed:       660_000,
		},
		"and was never paid": {
			accepted: 200_000,
			paid:     200_000,
			earned:   25_000,
			owed:     25_000,
			freed:    735_000,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := quarterly(t, test.advancePaid*100)
			switch {
			case test.accepted == 200_000:
				p.does(accepted(t, 2, Judged{Item: 1, Verdict: Passed}))
			case test.accepted > 0:
				p.does(reducedTo(t, 2, test.accepted*100))
			}
			if test.paid > 0 {
				p.does(paid(t, 2, test.paid*100, "P1"))
			}
			p.does(terminated(t, test.earned*100))
			balanced(t, p.book)
			require.Equal(t, []int64{test.owed * 100, test.back * 100, test.freed * 100, 0}, []int64{
				p.book.Balances[Owed],
				p.book.Overpayment(),
				p.book.Freed,
				p.book.Balances[Open],
			})
			require.Equal(t, Stopped, p.book.Stages[4].Items[0].Verdict)
			require.Equal(t, test.owed+test.back == 0, p.book.Finished())

			for i, s := range p.book.Stages {
				p.refused(CodeAbove, paid(t, i+1, s.Accepted-s.Paid+1, "P2"))
				if s.Accepted > s.Paid {
					p.does(paid(t, i+1, s.Accepted-s.Paid, "P3"))
				}
			}
			p.refused(CodeAbove, Entry{Return: &Return{Fen: test.back*100 + 1, Day: p.today, Voucher: "T1"}})
			if test.back > 0 {
				p.does(Entry{Return: &Return{Fen: test.back * 100, Day: p.today, Voucher: "T1"}})
			}
			require.Equal(t, (test.freed+test.back)*100, p.book.FreedBudget())
			last := p.book.Entries[len(p.book.Entries)-1]
			if test.back > 0 {
				require.Equal(t, "退回预付款", p.book.EntryTitle(last))
			}
			sums := p.book.Balances
			require.True(t, p.book.Finished())
			require.Empty(t, p.book.ForCase().Left)
			require.Equal(t, []int64{(test.accepted + test.earned) * 100, 0}, []int64{sums[Paid], sums[Funds]})
		})
	}
}

func TestTerminationRefused(t *testing.T) {
	t.Parallel()
	p := quarterly(t, 100_000_00)
	spoilt := func(spoil func(*Termination)) Entry {
		e := terminated(t, 0)
		spoil(e.Termination)
		return e
	}
	p.refused(CodeEntry, spoilt(func(e *Termination) { e.Ground = "" }))
	p.refused(CodeEntry, spoilt(func(e *Termination) { e.Why = " " }))
	p.refused(CodeDay, spoilt(func(e *Termination) { e.Day = p.today.AddDays(1) }))
	p.refused(CodeAbove, terminated(t, 1)) // nothing is accepted
	p.does(accepted(t, 2, Judged{Item: 1, Verdict: Passed}))
	p.refused(CodeAbove, terminated(t, 100_000_01))
	p.does(terminated(t, 0))
	require.Equal(t, "与示例-春晖社会工作服务中心的合同 HT-2026-08 于2027年6月10日（周四）解除，事由：承接单位表明不再履行（民法典第五百六十三条）。"+
		"未履行的部分不再履行，已履行的部分结算 200,000.00 元。", p.book.ForCase().Termination)
	p.refused(CodeTwice, terminated(t, 0))
	p.refused(CodeMilestone, accepted(t, 3, Judged{Item: 1, Verdict: Passed}))
	p.refused(CodeEntry, Entry{Undo: &Undo{Seq: 2, Why: "写错"}})
	p.refused(CodeMilestone, Entry{
		Supplement: &Supplement{
			Number:    "B1",
			Signed:    p.today,
			Why:       "增加",
			Milestone: Milestone{Name: "新增", Due: day(t, "2027-11-30"), Items: []Item{{Name: "照护", Fen: 1}}},
		},
	})
	contract := p.book.toOCDSContract("a", ocdsRef{}, ocdsRef{})
	require.Equal(t, []string{"terminated", "notMet"}, []string{
		contract.Status,
		contract.Implementation.Milestones[2].Status,
	})

	done := started(t)
	done.does(accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Passed}))
	done.refused(CodeMilestone, accepted(t, 2, Judged{Item: 1, Verdict: Stopped, Why: "不做了"}))
	done.does(accepted(t, 2, Judged{Item: 1, Verdict: Passed}))
	done.refused(CodeEntry, terminated(t, 0))
	done.book.Case = "XW-CG-2026-001"
	done.does(spoilt(func(e *Termination) { e.Ground = Annulled }))

	grant := started(t)
	grant.book.Channel = rules.Grant
	grant.refused(CodeEntry, terminated(t, 0))
}

func TestTerminationFollowsAcceptedWork(t *testing.T) {
	t.Parallel()
	p := quarterly(t, 0)
	dated := func(on string) Entry {
		e := terminated(t, 0)
		e.Termination.Day = day(t, on)
		return e
	}
	irregularOn := func(on string) string { return DescribeIrregular(p.after(dated(on)).last().Warnings) }
	p.does(accepted(t, 2, Judged{Item: 1, Verdict: Passed}))
	require.NotEmpty(t, irregularOn("2026-11-25")) // before the term
	require.NotEmpty(t, irregularOn("2027-02-27")) // inside the part that was accepted in full
	p.does(accepted(t, 3, Judged{Item: 1, Verdict: Reduced, Fen: new(int64(50_000_00)), Why: "只做了三周"}))
	require.NotEmpty(t, irregularOn("2027-02-20"))
	require.Empty(t, irregularOn("2027-03-21")) // before the acceptances, which settle what was done
}

func TestReturnIsUndone(t *testing.T) {
	t.Parallel()
	p := quarterly(t, 100_000_00)
	p.does(terminated(t, 0))
	back := Entry{Return: &Return{Fen: 100_000_00, Day: p.today, Voucher: "T1"}}
	p.does(back)
	require.Zero(t, p.book.Overpayment())
	undo := Entry{Undo: &Undo{Seq: 4, Why: "金额写错"}}
	p.does(undo)
	balanced(t, p.book)
	require.Equal(t, int64(100_000_00), p.book.Overpayment())
	require.Empty(t, p.book.ForCase().Returns)
	require.Equal(t, "冲销第 4 笔退回 100,000.00 元（凭证 T1）：金额写错", p.book.DescribeEntry(p.book.Entries[4], nil))
	p.refused(CodeEntry, undo)
	p.does(back)
}

func TestReturnFollowsTheTermination(t *testing.T) {
	t.Parallel()
	p := quarterly(t, 100_000_00)
	e := terminated(t, 0)
	e.Termination.Day = p.today
	p.does(e)
	p.refused(CodeDay, Entry{Return: &Return{Fen: 100, Day: p.today.AddDays(-1), Voucher: "T1"}})
	p.does(Entry{Return: &Return{Fen: 100, Day: p.today, Voucher: "T1"}})
}

func TestTerminationDuringTheLastPart(t *testing.T) {
	t.Parallel()
	onePart := func(verdict Judged) *play {
		terms := care(t)
		terms.Price, terms.Bonds = 20_000_00, nil
		terms.Milestones = []Milestone{
			{Name: "预付款", Due: day(t, "2026-11-30"), Advance: true, Items: []Item{{Name: "启动", Fen: 8_000_00}}},
			{Name: "全年", Due: day(t, "2027-06-15"), Items: []Item{{Name: "照护", Fen: 12_000_00}}},
		}
		p := &play{t, &Book{}, day(t, "2027-06-20")}
		p.does(Entry{Agreed: &terms})
		p.does(paid(t, 1, 8_000_00, "Y1"))
		entry := accepted(t, 2, verdict)
		entry.Acceptance.Day = p.today
		p.does(entry)
		return p
	}
	require.False(t, onePart(Judged{Item: 1, Verdict: Passed}).book.Terminable())

	p := onePart(Judged{Item: 1, Verdict: Reduced, Fen: new(int64(3_000_00)), Why: "做了一个月就退出"})
	late := terminated(t, 0)
	late.Termination.Day = day(t, "2027-06-16")
	p.refused(CodeDay, late)
	p.does(terminated(t, 0))
	balanced(t, p.book)
	require.Equal(t, []int64{0, 5_000_00}, []int64{p.book.Balances[Owed], p.book.Overpayment()})
	require.False(t, p.book.Terminable())
}

func TestPaidPartKeepsItsDeadlineForTheCase(t *testing.T) {
	t.Parallel()
	p := quarterly(t, 0)
	require.Zero(t, p.book.BookedMilestone(2).PayBy)
	p.does(accepted(t, 2, Judged{Item: 1, Verdict: Passed}))
	due := p.book.BookedMilestone(2).PayBy
	require.NotZero(t, due)
	p.does(paid(t, 2, 200_000_00, "P1"))
	require.Equal(t, due, p.book.BookedMilestone(2).PayBy)
}

// A refused contract has no payment that is due, and still keeps its case from ending.
func TestRefusedContractIsNotDue(t *testing.T) {
	t.Parallel()
	terms := quarterly(t, 0).book.Terms
	p := &play{t, &Book{}, day(t, "2027-06-20")}
	p.does(Entry{Agreed: &terms, Pending: true})
	require.Contains(t, p.book.Dues(p.today, Limits{})[0].What, "支付“预付款”")
	p.does(review(Registration, false))
	require.NotContains(t, p.book.Dues(p.today, Limits{})[0].What, "支付")
	require.Contains(t, p.book.ForCase().Left, "“预付款”复核未通过，不得支付")
}

func TestTerminationLineLabelsTheFacts(t *testing.T) {
	t.Parallel()
	p := quarterly(t, 0)
	p.does(terminated(t, 0))
	require.Contains(t, p.book.DescribeEntry(p.book.Entries[1], nil), "不再履行。事实和依据：来函停业。")
}

func TestLimitsOfTheAdvanceThatIsKept(t *testing.T) {
	t.Parallel()
	stated, unstated := advanced(t).after(passed(t, 2)), quarterly(t, 0).after(passed(t, 2))
	net := advanced(t).storedAsGiven(reducedTo(t, 2, 1))

	attempts{
		"a fen below the stated share": {in: stated, entry: terminated(t, 101_999_99), says: "不得少于"},
		"the stated share":             {in: stated, entry: terminated(t, 102_000_00), says: ""},
		"a fen above it":               {in: stated, entry: terminated(t, 102_000_01), says: "不得超过该数额"},
		"all, if no share is stated":   {in: unstated, entry: terminated(t, 100_000_00), says: ""},
		"more than the advance":        {in: unstated, entry: terminated(t, 100_000_01), says: "须在 0 至"},
		"a reversed advance": {
			in:    started(t).after(prepaidSupplement(t), undo(2)),
			entry: terminated(t, 1),
			says:  "预付款 0.00 元",
		},
		"less than nothing":    {in: unstated, entry: terminated(t, -1), says: "须在 0 至"},
		"nothing was accepted": {in: advanced(t), entry: terminated(t, 1), says: "须全部退回"},
		"a full value has its share": {
			in:    advanced(t).after(reducedTo(t, 2, 1)),
			entry: terminated(t, 1),
			says:  "不得超过该数额",
		},
		"also when another follows": {
			in:    advanced(t).after(reducedTo(t, 2, 200_000_00), reducedTo(t, 3, 200_000_00)),
			entry: terminated(t, 1),
			says:  "不得超过该数额",
		},
		"a net amount leaves it open": {in: net, entry: terminated(t, 1), says: ""},
	}.check(t)

	earned, _ := net.after(passed(t, 3)).book.EarnedAdvance()
	require.Equal(t, int64(204_000_00), earned, "a half that another has followed was not cut short")
}

func TestLimitsOfTheDayOfATermination(t *testing.T) {
	t.Parallel()
	p := started(t)
	done, more := p.after(firstHalf(t), passed(t, 2)), p.after(supplement(t))
	ofCase := registered(t, func(c *Terms) { c.Case = caseNumber }).after(firstHalf(t), passed(t, 2))
	short := p.after(firstHalf(t), reducedTo(t, 2, 1))

	attempts{
		"all is accepted":         {in: ofCase, entry: termination(t), says: "全部服务已验收"},
		"annulled in its case":    {in: ofCase, entry: annulled(t), says: ""},
		"annulled without a case": {in: done, entry: annulled(t), says: "全部服务已验收"},
		"only an earlier part is reduced": {
			in:    advanced(t).after(reducedTo(t, 2, 1), passed(t, 3)),
			entry: termination(t),
			says:  "全部服务已验收",
		},
		"an earlier supplement is reduced": {
			in:    done.after(supplement(t), moved(t, 3, "2027-09-01"), reducedTo(t, 3, 1)),
			entry: termination(t),
			says:  "全部服务已验收",
		},
		"on the last day":           {in: short, entry: terminatedOn(t, "2027-11-30"), says: ""},
		"after it":                  {in: short, entry: terminatedOn(t, "2027-12-01"), says: "已期满"},
		"as the second half begins": {in: short, entry: terminatedOn(t, "2027-05-31"), says: ""},
		"before it": {
			in:    p.after(reducedTo(t, 2, 1)),
			entry: terminatedOn(t, "2027-05-30"),
			says:  doubt + "自2027年5月31日（周一）起才提供",
		},
		"it was worth nothing": {
			in:    p.after(reducedTo(t, 2, 0)),
			entry: terminatedOn(t, "2027-05-30"),
			says:  "",
		},
		"before finished work": {
			in:    p.after(passed(t, 2)),
			entry: terminatedOn(t, "2027-06-02"),
			says:  doubt + "全额验收",
		},
		"on its early acceptance": {in: p.after(passed(t, 2)), entry: terminatedOn(t, "2027-06-03"), says: ""},
		"before an advance is due": {
			in:    advanced(t).after(reducedTo(t, 2, 1)),
			entry: terminatedOn(t, "2026-12-01"),
			says:  "",
		},
		"as a supplement is signed": {
			in:    more.after(reducedTo(t, 3, 1)),
			entry: terminatedOn(t, "2027-05-01"),
			says:  "",
		},
		"before it is signed": {
			in:    more.after(reducedTo(t, 3, 1)),
			entry: terminatedOn(t, "2027-04-30"),
			says:  doubt + "起才提供服务",
		},
		"an unused supplement": {
			in:    more.after(moved(t, 1, "2027-03-01"), moved(t, 3, "2027-07-01"), reducedTo(t, 2, 1)),
			entry: terminatedOn(t, "2027-03-01"),
			says:  "",
		},
	}.check(t)

	for _, over := range []*play{granted(t), short.after(voided()), short.after(termination(t))} {
		require.False(t, over.book.Terminable())
	}
}

func TestATerminationFreesWhatComesBack(t *testing.T) {
	t.Parallel()
	p := advanced(t).after(termination(t))
	require.Equal(t, int64(756_000_00), p.book.FreedBudget())
	require.Equal(t, int64(756_000_01), p.after(returned(t, 1, "T1")).book.FreedBudget())
	require.Zero(t, overpaid(t).after(returned(t, 1, "T1")).book.FreedBudget())
}

func TestATerminationWithoutTheEarnedAdvanceMayBeRepeated(t *testing.T) {
	t.Parallel()
	request := termination(t)
	request.Key = "first"
	request.Termination.Day = day(t, "2027-06-10")
	p := advanced(t).after(passed(t, 2), request)
	require.Same(t, p.book, p.after(request).book)

	request.Termination.Earned = new(int64(0))
	p.refused(CodeMoved, request)
}

func TestAnOmittedEarnedAdvanceIsComputed(t *testing.T) {
	t.Parallel()
	cutBelowItsShare := cutBy(t, Cut{Milestone: 2, Item: 1, Fen: 200_000_00})
	for name, test := range map[string]struct {
		in     *play
		earned int64
	}{
		"nothing is accepted":          {advanced(t), 0},
		"the terms state the share":    {advanced(t).after(passed(t, 2)), 102_000_00},
		"the share is in proportion":   {quarterly(t, 100_000_00).after(passed(t, 2)), 25_000_00},
		"the share is the whole price": {advanced(t).after(cutBelowItsShare, passed(t, 2)), 55_000_00},
		"a stored 0 has one meaning":   {advanced(t).storedAsGiven(reducedTo(t, 2, 0)), 0},
	} {
		t.Run(name, func(t *testing.T) {
			stored := test.in.after(terminatedOn(t, "2027-06-10")).last()
			require.Equal(t, &test.earned, stored.Termination.Earned)
			require.Empty(t, stored.Warnings)
		})
	}
}

func TestAnEarnedAdvanceThatTheBookCanOnlyGuessIsRequired(t *testing.T) {
	t.Parallel()
	net := advanced(t).storedAsGiven(reducedTo(t, 2, 1000_00))
	attempts{
		"omitted": {net, terminatedOn(t, "2027-06-10"), "请按合同填写"},
		"stated":  {net, terminated(t, 0), ""},
	}.check(t)
}

func TestATerminationThatWasStoredWithoutTheEarnedAdvanceKeepsItsSum(t *testing.T) {
	t.Parallel()
	p := quarterly(t, 100_000_00).after(passed(t, 2)).storedAsGiven(terminatedOn(t, "2027-06-10"))
	require.Contains(t, p.book.ForCase().Termination, "结算 200,000.00 元")
}

func TestTheEarnedAdvanceOfAcceptancesThatWereStoredWithoutIt(t *testing.T) {
	t.Parallel()
	supplemented := advanced(t).after(supplementOf(t, 1000_00))
	prepaid := prepaidSupplement(t)
	prepaid.Supplement.Milestone.Items[0].Fen = 1000_00

	for name, test := range map[string]struct {
		in      *play
		earned  int64
		isExact bool
	}{
		"a passed half earns its share": {advanced(t).storedAsGiven(passed(t, 2)), 102_000_00, true},
		"a supplement has no share":     {supplemented.storedAsGiven(reducedTo(t, 4, 500_00)), 0, true},
		"a half at nothing earns nothing": {
			in:     advanced(t).storedAsGiven(reducedTo(t, 2, 0), passed(t, 3)),
			earned: 102_000_00,
		},
		"a later advance is no later work": {in: advanced(t).after(prepaid).storedAsGiven(reducedTo(t, 2, 1000_00))},
	} {
		t.Run(name, func(t *testing.T) {
			earned, isExact := test.in.book.EarnedAdvance()
			require.Equal(t, test.earned, earned)
			require.Equal(t, test.isExact, isExact)
		})
	}
}

func TestOnlyWorkInForceCanBeTheLastMilestone(t *testing.T) {
	t.Parallel()
	endsInOctober := registered(t, func(c *Terms) { c.Milestones[1].Due = day(t, "2027-10-31") })
	reduced := endsInOctober.after(reducedTo(t, 2, 1000_00))
	for name, test := range map[string]struct {
		later []Entry
		place int
	}{
		"a supplement is due later": {[]Entry{supplement(t)}, 0},
		"it is reversed":            {[]Entry{supplement(t), undo(3)}, 2},
		"it is an advance":          {[]Entry{prepaidSupplement(t)}, 2},
	} {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, test.place, reduced.after(test.later...).book.LastReducedMilestone())
		})
	}
}

func TestAReversedTerminationDoesNotStateTheSumOfTheNext(t *testing.T) {
	t.Parallel()
	book := started(t).after(firstHalf(t), termination(t), undo(3), terminatedOn(t, "2027-08-02")).book
	require.NotContains(t, book.DescribeEntry(book.Entries[2], nil), "结算")
	require.Contains(t, book.DescribeEntry(book.Entries[4], nil), "已履行的部分结算")
}
