package contracts

import (
	"cmp"
	"math"
	"math/rand/v2"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func limits(t *testing.T) Limits {
	t.Helper()
	l, err := LoadLimits(rules.District{})
	require.NoError(t, err)
	return l
}

func day(t *testing.T, text string) calendar.Date {
	t.Helper()
	d, err := calendar.ParseDate(text)
	require.NoError(t, err)
	return d
}

// care is the contract of a street that buys home care for five communities.
func care(t *testing.T) Terms {
	return Terms{
		Number:      "HT-2026-08",
		Title:       "社区居家养老服务",
		Item:        "居家养老服务",
		Unit:        "XW-01",
		Communities: []string{"0101", "0102"},
		Channel:     rules.Talks,
		Provider:    Provider{Name: "示例-春晖社会工作服务中心", Code: "52510100MJ0000018W"},
		Price:       912_000_00,
		Budget:      960_000_00,
		Signed:      day(t, "2026-11-20"),
		Term:        rules.Term{From: "2026-12-01", Until: "2027-11-30"},
		PayWithin:   30,
		Funds: []Fund{
			{Year: 2026, Fen: 300_000_00, Basis: "预算〔2026〕1号"},
			{Year: 2027, Fen: 660_000_00, Basis: "预算〔2027〕1号"},
		},
		Bonds: []Bond{
			{Kind: BidBond, Fen: 10_000_00, Due: day(t, "2026-11-27")},
			{Kind: PerformanceBond, Fen: 45_600_00, Due: day(t, "2027-12-31")},
		},
		Milestones: []Milestone{
			{
				Name:  "上半年",
				Due:   day(t, "2027-05-31"),
				Items: []Item{{Name: "上门照护", Standard: "每月 400 人次", Fen: 400_000_00}, {Name: "助浴", Fen: 56_000_00}},
			},
			{Name: "下半年", Due: day(t, "2027-11-30"), Items: []Item{{Name: "上门照护", Fen: 456_000_00}}},
		},
	}
}

type play struct {
	t     *testing.T
	book  *Book
	today calendar.Date
}

func started(t *testing.T) *play {
	t.Helper()
	p := &play{t, &Book{}, day(t, "2026-11-20")}
	terms := care(t)
	p.does(Entry{Agreed: &terms})
	p.today = day(t, "2027-12-01")
	return p
}

func (p *play) try(e Entry) error {
	p.t.Helper()
	if e.Key == "" {
		e.Key = "k" + strconv.Itoa(len(p.book.Entries))
	}
	e.By, e.At = cmp.Or(e.By, procedure.Actor{User: "zhou", Name: "示例-周六"}), cmp.Or(e.At, time.Unix(1, 0))
	next, _, err := p.book.Add(e, limits(p.t), p.today)
	p.book = next
	return err
}

func (p *play) does(e Entry) {
	p.t.Helper()
	require.NoError(p.t, p.try(e))
}

func (p *play) refused(code string, e Entry) {
	p.t.Helper()
	before, entries := p.book, len(p.book.Entries)
	err := procedure.AsError(p.try(e))
	require.NotNil(p.t, err)
	require.Equal(p.t, code, err.Code, err.Message)
	require.Same(p.t, before, p.book, "nothing half-done")
	require.Len(p.t, p.book.Entries, entries)
}

func accepted(t *testing.T, milestone int, items ...Judged) Entry {
	return Entry{
		Acceptance: &Acceptance{
			Milestone: milestone,
			Day:       day(t, "2027-06-03"),
			Items:     items,
			Asked:     40,
			Satisfied: 37,
			Opinion:   "助浴预约太难",
			WhyEarly:  "次数已经做完",
			PayBy:     day(t, "2027-07-05"),
		},
	}
}

func paid(t *testing.T, milestone int, fen int64, voucher string) Entry {
	return Entry{Payment: &Payment{Milestone: milestone, Fen: fen, Day: day(t, "2027-06-20"), Voucher: voucher}}
}

// on moves an acceptance or a payment to another day.
func on(d calendar.Date, e Entry) Entry {
	if e.Acceptance != nil {
		e.Acceptance.Day, e.Acceptance.PayBy = d, d.AddDays(30)
		return e
	}
	e.Payment.Day = d
	return e
}

// TestContract plays a contract from its registration to the last fen, with one item that is refused at first.
func TestContract(t *testing.T) {
	t.Parallel()
	play := started(t)
	play.refused(CodeAbove, paid(t, 1, 1, "P1")) // nothing is accepted
	play.does(Entry{
		Work: &Work{Milestone: 1, Community: "0101", Day: day(t, "2027-01-10"), People: 36, Text: "上门照护 36 人次"},
	})
	play.does(accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Rework, Why: "只完成六成"}))
	require.Equal(t, int64(400_000_00), play.book.Balances[Owed])
	require.Equal(t, "2027-07-05", play.book.Stages[0].PayBy.String())

	play.refused(CodeAbove, paid(t, 1, 400_000_01, "P1"))
	play.does(paid(t, 1, 300_000_00, "P1"))
	play.refused(CodeTwice, paid(t, 1, 300_000_00, "P1"))
	play.does(Entry{Undo: &Undo{Seq: 4, Why: "金额写错"}})
	play.refused(CodeEntry, Entry{Undo: &Undo{Seq: 4, Why: "金额写错"}})
	require.Equal(t, int64(0), play.book.Balances[Paid])
	play.does(paid(t, 1, 400_000_00, "P1"))
	require.True(t, play.book.Stages[0].PayBy.IsZero())

	play.refused(CodeMilestone, accepted(t, 1, Judged{Item: 1, Verdict: Passed}))
	play.does(accepted(t, 1, Judged{Item: 2, Verdict: Reduced, Fen: new(int64(40_000_00)), Why: "少做两成"}))
	play.does(paid(t, 1, 40_000_00, "P2"))
	play.refused(CodeMilestone, accepted(t, 1, Judged{Item: 2, Verdict: Passed}))

	play.does(Entry{
		Supplement: &Supplement{
			Number:    "HT-2026-08-1",
			Signed:    day(t, "2027-08-01"),
			Why:       "新增两栋楼",
			Milestone: Milestone{Name: "新增", Due: day(t, "2027-11-30"), Items: []Item{{Name: "上门照护", Fen: 91_200_00}}},
		},
	})
	play.refused("rules.supplement_too_high", Entry{
		Supplement: &Supplement{
			Number:    "HT-2026-08-2",
			Signed:    day(t, "2027-08-01"),
			Why:       "再加",
			Milestone: Milestone{Name: "再加", Due: day(t, "2027-11-30"), Items: []Item{{Name: "照护", Fen: 1}}},
		},
	})
	play.does(accepted(t, 2, Judged{Item: 1, Verdict: Passed}))
	play.does(on(play.today, accepted(t, 3, Judged{Item: 1, Verdict: Passed})))
	play.does(paid(t, 2, 456_000_00, "P3"))
	// 960,000 were granted for 2026 and 2027, 896,000 are paid
	play.refused(CodeBudget, on(play.today, paid(t, 3, 64_000_01, "P4")))
	play.does(Entry{Fund: &Fund{Year: 2027, Fen: 100_000_00, Basis: "调整〔2027〕9号"}})
	play.does(review(len(play.book.Entries), true))
	play.does(on(play.today, paid(t, 3, 91_200_00, "P4")))
	require.False(t, play.book.Finished())
	play.does(Entry{Refund: &Refund{Kind: BidBond, Day: day(t, "2026-11-25")}})
	play.refused(CodeBond, Entry{Refund: &Refund{Kind: BidBond, Day: day(t, "2026-11-25")}})
	play.does(Entry{Refund: &Refund{Kind: PerformanceBond, Day: day(t, "2027-12-01")}})
	require.True(t, play.book.Finished())
	require.Equal(t, int64(912_000_00+91_200_00-16_000_00), play.book.Balances[Paid])
	balanced(t, play.book)
}

func TestEntriesRefused(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		code string
		e    Entry
	}{
		"agreed again":           {CodeTwice, func() Entry { terms := care(t); return Entry{Agreed: &terms} }()},
		"nothing":                {CodeEntry, Entry{}},
		"no such milestone":      {CodeMilestone, paid(t, 3, 1, "P")},
		"a negative payment":     {"rules.invalid_money", paid(t, 1, -1, "P")},
		"an overflowing payment": {"rules.invalid_money", paid(t, 1, math.MaxInt64, "P")},
		"an item is left out":    {CodeMilestone, accepted(t, 1, Judged{Item: 1, Verdict: Passed})},
		"no reason":              {CodeMilestone, accepted(t, 2, Judged{Item: 1, Verdict: Rework})},
		"reduced to more": {
			CodeMilestone,
			accepted(t, 2, Judged{Item: 1, Verdict: Reduced, Fen: new(int64(456_000_00)), Why: "少做"}),
		},
		"reduced below nothing": {
			CodeMilestone,
			accepted(t, 2, Judged{Item: 1, Verdict: Reduced, Fen: new(int64(-1)), Why: "少做"}),
		},
		"nobody was heard": {
			CodeOpinion,
			Entry{
				Acceptance: &Acceptance{
					Milestone: 2,
					Day:       day(t, "2027-06-03"),
					Items:     []Judged{{Item: 1, Verdict: Passed}},
					PayBy:     day(t, "2027-07-05"),
				},
			},
		},
		"work somewhere else": {
			CodeEntry,
			Entry{Work: &Work{Milestone: 1, Community: "0201", Day: day(t, "2027-01-10"), Text: "照护"}},
		},
		"work of tomorrow": {
			CodeDay,
			Entry{Work: &Work{Milestone: 1, Community: "0101", Day: day(t, "2027-12-02"), Text: "照护"}},
		},
		"a milestone after all": {
			CodeDay,
			Entry{Change: &Change{Milestone: 1, Due: day(t, "2027-12-01"), Why: "来不及"}},
		},
		"a change without reason": {CodeEntry, Entry{Change: &Change{Milestone: 1, Due: day(t, "2027-06-30")}}},
		"money without a basis":   {CodeBudget, Entry{Fund: &Fund{Year: 2027, Fen: 1}}},
		"more happy than asked": {
			CodeOpinion,
			Entry{
				Work: &Work{
					Milestone: 1,
					Community: "0101",
					Day:       day(t, "2027-01-10"),
					Text:      "照护",
					Asked:     3,
					Satisfied: new(int64(4)),
				},
			},
		},
		"fewer than none happy": {
			CodeOpinion,
			Entry{
				Work: &Work{
					Milestone: 1,
					Community: "0101",
					Day:       day(t, "2027-01-10"),
					Text:      "照护",
					Asked:     3,
					Satisfied: new(int64(-1)),
				},
			},
		},
		"more kept than given": {
			CodeBond,
			Entry{Refund: &Refund{Kind: PerformanceBond, Day: day(t, "2027-12-01"), Kept: 45_600_01, Why: "违约"}},
		},
		"less than nothing kept": {
			CodeBond,
			Entry{Refund: &Refund{Kind: PerformanceBond, Day: day(t, "2027-12-01"), Kept: -1, Why: "违约"}},
		},
		"kept without a reason": {
			CodeBond,
			Entry{Refund: &Refund{Kind: PerformanceBond, Day: day(t, "2027-12-01"), Kept: 1}},
		},
		"the bid bond is kept": {
			CodeBond,
			Entry{Refund: &Refund{Kind: BidBond, Day: day(t, "2026-11-25"), Kept: 1, Why: "违约"}},
		},
		"money of another time": {CodeBudget, Entry{Fund: &Fund{Year: 2025, Fen: 1, Basis: "文"}}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			started(t).refused(test.code, test.e)
		})
	}
}

func TestTermsRefused(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		code  string
		spoil func(*Terms)
	}{
		"37 months": {
			"rules.term_too_long",
			func(c *Terms) {
				c.Term = rules.Term{
					From:       "2026-12-01",
					Until:      "2029-12-31",
					Fixed:      true,
					Continuous: true,
					Funded:     true,
					Stable:     true,
				}
			},
		},
		"above the budget":   {CodeBudget, func(c *Terms) { c.Budget = c.Price - 1 }},
		"no money this year": {CodeBudget, func(c *Terms) { c.Funds = nil }},
		"negative price":     {"rules.invalid_money", func(c *Terms) { c.Price = -c.Price }},
		"overflowing milestone": {
			"rules.invalid_money",
			func(c *Terms) { c.Milestones[0].Items[0].Fen = math.MaxInt64 },
		},
		"the sum is another":    {CodeTerms, func(c *Terms) { c.Milestones[0].Items[0].Fen++ }},
		"a mistyped code":       {CodeTerms, func(c *Terms) { c.Provider.Code = "52510100MJ0000019W" }},
		"pays too late":         {CodeTerms, func(c *Terms) { c.PayWithin = 61 }},
		"a high bid bond":       {"rules.bond_too_high", func(c *Terms) { c.Bonds[0].Fen = 19_200_01 }},
		"a high bond":           {"rules.bond_too_high", func(c *Terms) { c.Bonds[1].Fen = 91_200_01 }},
		"a bond without an end": {CodeDay, func(c *Terms) { c.Bonds[1].Due = calendar.Date{} }},
		"late for the contract": {
			CodeDay,
			func(c *Terms) { c.Milestones[1].Due = calendar.Date{Year: 2027, Month: 12, Day: 1} },
		},
		"signed tomorrow": {CodeDay, func(c *Terms) { c.Signed = calendar.Date{Year: 2026, Month: 11, Day: 21} }},
		"all in advance": {
			CodeMilestone,
			func(c *Terms) { c.Milestones[0].Advance, c.Milestones[1].Advance = true, true },
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			terms := care(t)
			tc.spoil(&terms)
			p := &play{t, &Book{}, day(t, "2026-11-20")}
			p.refused(tc.code, Entry{Agreed: &terms})
		})
	}
}

func TestDues(t *testing.T) {
	t.Parallel()
	p := started(t)
	p.does(accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Rework, Why: "只完成六成"}))
	p.does(Entry{Refund: &Refund{Kind: BidBond, Day: day(t, "2026-11-25")}})

	dues := p.book.Dues(day(t, "2027-07-05"), limits(t))
	require.Equal(t, []Due{
		{Day: "2027-07-05", What: "支付“上半年” 400,000.00 元"},
		{Day: "2027-05-31", What: "“上半年”完成并验收", Late: true, Work: true},
		{Day: "2027-11-30", What: "“下半年”完成并验收", Work: true},
		{Day: "2027-12-31", What: "退还履约保证金 45,600.00 元"},
	}, dues)

	late := p.book.Dues(day(t, "2027-07-07"), limits(t))[0]
	require.True(t, late.Late)
	require.Contains(t, late.Note, "已逾期 2 日")
	require.Contains(t, late.Note, "万分之5")
}

// TestKeptAfterBreach: what is kept of a deposit is neither held nor given back, and the contract is done all the same.
func TestKeptAfterBreach(t *testing.T) {
	t.Parallel()
	p := started(t)
	p.does(Entry{
		Refund: &Refund{Kind: PerformanceBond, Day: day(t, "2027-12-01"), Kept: 5_600_00, Why: "连续两月少送餐，合同第十一条"},
	})
	require.Equal(t, []int64{10_000_00, 5_600_00, -15_600_00}, []int64{
		p.book.Balances[Held],
		p.book.Balances[Forfeit],
		p.book.Balances[Given],
	})
	require.Equal(t, "2027年12月1日（周三）退还履约保证金 40,000.00 元。因违约扣留 5,600.00 元：连续两月少送餐，合同第十一条",
		p.book.DescribeEntry(p.book.Entries[1], nil))
	require.Equal(t, int64(5_600_00), p.book.Refund(PerformanceBond).Kept)
	balanced(t, p.book)
}

func TestAdvance(t *testing.T) {
	t.Parallel()
	terms := care(t)
	terms.Milestones[0].Advance = true
	p := &play{t, &Book{}, day(t, "2027-06-20")}
	p.does(Entry{Agreed: &terms})
	require.Equal(t, terms.Milestones[0].Due, p.book.Stages[0].PayBy)
	p.does(paid(t, 1, 456_000_00, "P1"))
	require.True(t, p.book.Stages[0].PayBy.IsZero())
	p.refused(CodeAbove, paid(t, 2, 1, "P2"))
}

func TestVoid(t *testing.T) {
	t.Parallel()
	p := started(t)
	p.does(accepted(t, 2, Judged{Item: 1, Verdict: Passed}))
	p.does(paid(t, 2, 1, "P1"))
	p.refused(CodeVoid, Entry{Void: &Void{Why: "重复登记"}})
	p.does(Entry{Undo: &Undo{Seq: 3, Why: "写错"}})
	p.does(Entry{Void: &Void{Why: "重复登记"}})
	for account, fen := range p.book.Balances {
		require.Zero(t, fen, account)
	}
	require.Empty(t, p.book.Dues(p.today, limits(t)))
	p.refused(CodeVoid, paid(t, 2, 1, "P1"))
}

func TestTheSameAgain(t *testing.T) {
	t.Parallel()
	p := started(t)
	work := Entry{
		Key:  "once",
		Work: &Work{Milestone: 1, Community: "0101", Day: day(t, "2027-01-10"), People: 5, Text: "照护"},
	}
	p.does(work)
	p.does(work)
	require.Len(t, p.book.Entries, 2)
	require.Equal(t, int64(5), p.book.Stages[0].Served)
	other := *work.Work
	other.People = 6
	p.refused(CodeMoved, Entry{Key: "once", Work: &other})
}

// balanced holds what must be true of every book, whatever was written into it.
func balanced(t *testing.T, b *Book) {
	t.Helper()
	total, again := int64(0), map[Account]int64{}
	for _, p := range b.Postings {
		require.Positive(t, max(p.Fen, -p.Fen))
		again[p.From] -= p.Fen
		again[p.To] += p.Fen
	}

	for account, fen := range b.Balances {
		total += fen
		require.Equal(t, again[account], fen, account)
	}
	require.Zero(t, total)

	for _, account := range []Account{Funds, Open, Owed, Paid, Held, Forfeit} {
		require.GreaterOrEqual(t, b.Balances[account], int64(0), account)
	}
	require.Equal(t, -b.Balances[Claim], b.Balances[Open]+b.Balances[Owed])
	require.Equal(t, -b.Balances[Granted], b.Balances[Funds]+b.Balances[Paid])
	require.Equal(t, -b.Balances[Given], b.Balances[Held]+b.Balances[Forfeit])

	accepted, paid := int64(0), int64(0)
	for _, s := range b.Stages {
		require.LessOrEqual(t, s.Paid, s.Accepted)
		require.LessOrEqual(t, s.Accepted, s.Sum())
		require.Equal(t, s.Paid == s.Accepted, s.PayBy.IsZero(), "%+v", s)
		accepted, paid = accepted+s.Accepted, paid+s.Paid
	}

	require.Equal(t, accepted-paid, b.Balances[Owed])
	require.Equal(t, paid, b.Balances[Paid])
	years := int64(0)
	for year := 2026; year < 2031; year++ {
		require.LessOrEqual(t, b.DrawnFrom(year), b.FundsOf(year))
		years += b.PaidIn(year)
	}

	require.Equal(t, paid, years)
}

// TestLedgerBalances writes random entries, most of them absurd. Whatever is admitted, the ledger balances, and nobody
// is paid more than was accepted and granted.
func TestLedgerBalances(t *testing.T) {
	t.Parallel()
	thisRand := rand.New(rand.NewPCG(14, 4))
	thisLimits, today := limits(t), day(t, "2027-12-01")
	admitted := map[string]int{}

	some := func(most int64) int64 {
		return []int64{
			most,
			most + 1,
			most / 2,
			1,
			0,
			-most,
			thisRand.Int64N(most + 1),
			math.MaxInt64,
			math.MinInt64,
		}[thisRand.IntN(9)]
	}

	for range 300 {
		book, _, err := (&Book{}).Add(Entry{Key: "0", Agreed: new(care(t))}, thisLimits, today)
		require.NoError(t, err)
		for i := range 40 {
			m := 1 + thisRand.IntN(len(book.Stages)+thisRand.IntN(2))
			entry := Entry{Key: strconv.Itoa(i + 1 - thisRand.IntN(20)/19)}
			switch thisRand.IntN(8 + i/30) {
			case 0, 1:
				a := accepted(t, m)
				for n := range book.Stages[min(m, len(book.Stages))-1].Items {
					if book.Stages[min(m, len(book.Stages))-1].Items[n].awaitsAcceptance() || thisRand.IntN(9) == 0 {
						a.Acceptance.Items = append(a.Acceptance.Items, Judged{
							Item:    n + 1,
							Verdict: []Verdict{Passed, Rework, Reduced}[thisRand.IntN(3)],
							Fen:     new(some(50_000_00)),
							Why:     "原因",
						})
					}
				}
				entry.Acceptance = a.Acceptance
			case 2, 3:
				s := book.Stages[min(m, len(book.Stages))-1]
				entry.Payment = paid(t, m, some(s.Accepted-s.Paid), strconv.Itoa(thisRand.IntN(30))).Payment
				entry.Payment.Day.Year -= thisRand.IntN(2)
				entry.Payment.Day.Month = 12 - time.Month(thisRand.IntN(2))*6
				entry.Payment.Day.Day = 1
			case 4:
				entry.Undo = &Undo{Seq: thisRand.IntN(len(book.Entries) + 2), Why: "写错"}
			case 5:
				entry.Supplement = &Supplement{
					Number: strconv.Itoa(i),
					Signed: day(t, "2027-08-01"),
					Why:    "增加",
					Milestone: Milestone{
						Name:    strconv.Itoa(i),
						Advance: thisRand.IntN(2) == 0,
						Due:     day(t, "2027-11-30"),
						Items:   []Item{{Name: "照护", Fen: some(60_000_00)}},
					},
				}
			case 6:
				entry.Fund = &Fund{Year: 2025 + thisRand.IntN(4), Fen: some(100_000_00), Basis: "文" + entry.Key}
				if last := len(book.Entries); book.AwaitsReview(last) {
					entry.Fund = nil
					entry.By = procedure.Actor{User: "shao"}
					entry.Review = review(last, thisRand.IntN(4) > 0).Review
				}
			case 8:
				entry.Termination = &Termination{
					Ground: ByAgreement,
					Day:    today,
					Why:    "协议",
					Earned: new(some(10_000_00)),
					PayBy:  today.AddDays(30),
				}
			case 7:
				entry.Refund = &Refund{Kind: []BondKind{BidBond, PerformanceBond, "x"}[thisRand.IntN(3)], Day: today}
				if thisRand.IntN(2) == 0 {
					entry.Refund.Kept, entry.Refund.Why = some(45_600_00), "违约"
				}
			}

			next, added, err := book.Add(entry, thisLimits, today)
			if !added {
				require.Same(t, book, next)
			}
			if err != nil {
				require.NotNil(t, procedure.AsError(err), "%v", err)
				continue
			}

			book = next
			if added {
				admitted[entry.What()]++
				balanced(t, book)
			}
		}
	}

	for _, what := range []string{"验收", "支付", "冲销", "补充合同", "年度预算", "复核预算", "退还投标保证金", "解除合同"} {
		require.Greater(t, admitted[what], 20, "%v", admitted)
	}
}

func TestARepeatedRegistrationMayDifferInWhatTheServerAdds(t *testing.T) {
	t.Parallel()
	p := started(t)
	again := p.last()
	again.Pending = true
	again.Kept = []KeptDay{{}}
	again.DaysOff = []DayOff{{}}
	require.Same(t, p.book, p.after(again).book)
}

func TestARepeatedRequestAddsNothing(t *testing.T) {
	t.Parallel()
	first := passed(t, 2)
	first.Key = "first"
	p := started(t).after(first)
	for name, change := range map[string]func(*Entry){
		"a colleague sends it":             func(e *Entry) { e.By = procedure.Actor{User: "shao"} },
		"it arrives later":                 func(e *Entry) { e.At = p.today.Start() },
		"the demands have changed":         func(e *Entry) { e.Demands = "须公开招标。" },
		"the case has taken it over since": func(e *Entry) { e.Restates = true },
		"a community has spoken since":     func(e *Entry) { e.Said = []string{"满意"} },
	} {
		t.Run(name, func(t *testing.T) {
			again := first
			change(&again)
			require.Same(t, p.book, p.after(again).book)
		})
	}
}

func TestAKeyServesOnlyOneKindOfEntry(t *testing.T) {
	t.Parallel()
	ending, work := termination(t), served(t, 1)
	ending.Key, work.Key = "same", "same"

	started(t).after(ending).refused(CodeMoved, work)
	started(t).after(work).refused(CodeMoved, ending)
}

func TestAVoidGrantAwaitsNothing(t *testing.T) {
	t.Parallel()
	book := granted(t).after(voided()).book
	require.True(t, book.Finished())
	require.False(t, book.Unsettled())
}
