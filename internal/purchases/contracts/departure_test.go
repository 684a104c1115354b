package contracts

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// approvedCare returns the terms that the contract of care keeps.
func approvedCare(t *testing.T) *purchases.ApprovedTerms {
	return &purchases.ApprovedTerms{
		From:    day(t, "2026-12-01"),
		Until:   day(t, "2027-11-30"),
		Advance: 100_000_00,
		Bond:    45_600_00,
		Interim: 456_000_00,
	}
}

func assertDeparture(t *testing.T, want, got, name string) {
	t.Helper()
	if want == "" {
		assert.Empty(t, got, name)
	}
	assert.Contains(t, got, want, name)
}

func TestWhichTermsDepart(t *testing.T) {
	t.Parallel()
	prepay := func(fen int64) func(*Terms) {
		return func(c *Terms) {
			c.Milestones[1].Items[0].Fen -= fen
			c.Milestones[1].SetOff = fen
			c.Milestones = append(c.Milestones, Milestone{Advance: true, Items: []Item{{Fen: fen}}})
		}
	}
	firstDue := func(channel rules.Channel, due string) func(*Terms) {
		return func(c *Terms) { c.Channel, c.Milestones[0].Due = channel, day(t, due) }
	}

	for name, c := range map[string]struct {
		change func(*Terms)
		says   string
	}{
		"the approved terms":    {func(*Terms) {}, ""},
		"an advance rounded up": {prepay(100_000_99), ""},
		"a larger advance":      {prepay(100_001_00), "超过批准的 100,000.00 元"},
		"no bond":               {func(c *Terms) { c.Bonds = nil }, "履约保证金 0.00 元"},
		"a postponed term":      {func(c *Terms) { c.Term.From, c.Term.Until = "2026-12-11", "2027-12-10" }, ""},
		"a later start":         {func(c *Terms) { c.Term.From = "2026-12-02" }, "短于批准的"},
		"a part 30 days ahead":  {firstDue(rules.Talks, "2027-05-02"), ""},
		"a part 31 days ahead":  {firstDue(rules.Talks, "2027-05-01"), "早于合同进度 31 日"},
		"a grant at half time":  {firstDue(rules.Grant, "2027-06-01"), ""},
		"an early midterm":      {firstDue(rules.Grant, "2027-01-01"), "“上半年”约定"},
		"a larger second instalment": {
			func(c *Terms) { c.Channel, c.Milestones[0].Items[0].Fen = rules.Grant, 500_000_00 },
			"“上半年”约定",
		},
	} {
		terms := care(t)
		c.change(&terms)
		assertDeparture(t, c.says, new(Book).DescribeDepartures(Entry{Agreed: &terms}, approvedCare(t)), name)
	}
}

func TestWhichAcceptancesAndSettlementsDepart(t *testing.T) {
	t.Parallel()
	reducedTo := func(fen int64) Entry {
		return on(day(t, "2027-08-31"), accepted(t, 2, Judged{Item: 1, Verdict: Reduced, Fen: new(fen), Why: "少做"}))
	}
	firstItem := on(day(t, "2027-04-20"),
		accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Rework, Why: "少做"}))
	secondItem := on(day(t, "2027-04-21"), accepted(t, 1, Judged{Item: 2, Verdict: Passed}))

	for name, c := range map[string]struct {
		in    *play
		entry Entry
		says  string
	}{
		"30 days early":        {entry: on(day(t, "2027-10-31"), passed(t, 2))},
		"31 days early":        {entry: on(day(t, "2027-10-30"), passed(t, 2)), says: "早于合同进度 31 日"},
		"after a changed day":  {in: started(t).after(moved(t, 2, "2027-06-03")), entry: passed(t, 2), says: "早于"},
		"half at half time":    {entry: reducedTo(228_000_00)},
		"one fen less":         {entry: reducedTo(455_999_99), says: "早于"},
		"nothing":              {entry: on(day(t, "2026-12-02"), sentBack(t, 2))},
		"one item":             {entry: firstItem},
		"item by item":         {in: started(t).after(firstItem), entry: secondItem, says: "已验收 456,000.00 元"},
		"no such item":         {entry: accepted(t, 2, Judged{Item: 9, Verdict: Passed})},
		"spent as time passed": {in: granted(t), entry: settledAt(t, 500_000_00)},
		"all spent early":      {in: granted(t), entry: settledAt(t, 912_000_00), says: "已认定支出 912,000.00 元"},
	} {
		assertDeparture(t, c.says, cmp.Or(c.in, started(t)).book.DescribeDepartures(c.entry, nil), name)
	}
}

func TestAShortTermAllowsFewerDaysAhead(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ from, accepted, says string }{
		"26 days, on the first": {"2027-11-05", "2027-11-05", "早于合同进度 25 日"},
		"26 days, 14 early":     {"2027-11-05", "2027-11-16", "早于合同进度 14 日"},
		"26 days, 13 early":     {"2027-11-05", "2027-11-17", ""},
		"9 days, on the first":  {"2027-11-22", "2027-11-22", "早于合同进度 8 日"},
		"9 days, a week early":  {"2027-11-22", "2027-11-23", ""},
	} {
		b := *started(t).book
		b.Term.From = c.from
		assertDeparture(t, c.says, b.DescribeDepartures(on(day(t, c.accepted), passed(t, 2)), nil), name)
	}
}

func TestAPaymentIsDoubtedForWhatItRestsOn(t *testing.T) {
	t.Parallel()
	noAdvance := approvedCare(t)
	noAdvance.Advance = 0
	b := registered(t, func(c *Terms) { c.Milestones[0].Advance = true }).after(supplement(t)).book
	for milestone, want := range map[int]int{1: 1, 2: 0, 3: 1, 4: 0} {
		assert.Len(t, b.DepartureDoubts(Payment{Milestone: milestone}, noAdvance), want, "milestone %d", milestone)
	}

	reviewed := started(t).after(pending(supplement(t)), review(2, true)).book
	require.Empty(t, reviewed.DepartureDoubts(Payment{Milestone: 3}, noAdvance))
}

func TestAnEarlyAcceptanceIsPaidAfterItsReview(t *testing.T) {
	t.Parallel()
	early := started(t).after(pending(enteredOn(day(t, "2027-06-03"), passed(t, 2))))
	refused := early.after(enteredOn(day(t, "2027-06-04"), review(2, false)))
	attempts{
		"awaited":  {early, paid(t, 2, 1, "P1"), "第 2 笔验收早于合同进度，复核同意后"},
		"approved": {early.after(review(2, true)), paid(t, 2, 1, "P1"), ""},
		"refused":  {refused, paid(t, 2, 1, "P1"), "冲销第 2 笔"},
	}.check(t)
	require.Equal(t, purchases.StepReview, early.book.ForCase().SettleStep)
	require.True(t, refused.book.Stages[1].Refused)

	end := day(t, "2027-11-30")
	again := refused.after(enteredOn(day(t, "2027-06-07"), undo(2)), enteredOn(end, on(end, passed(t, 2))))
	require.Equal(t, end.AddDays(30), again.book.Stages[1].PayBy, "the refused acceptance leaves no deadline")
}

func TestABondThatGoesBackLongBeforeTheEndIsListed(t *testing.T) {
	t.Parallel()
	for text, isListed := range map[string]bool{"2027-10-30": true, "2027-10-31": false} {
		p := started(t).after(Entry{Refund: &Refund{Kind: PerformanceBond, Day: day(t, text)}})
		assert.Equal(t, isListed, p.book.WarnedPayment("c1", p.last()) != nil, text)
	}
}

func TestAnAcceptanceStatesThePeriodThatItsRegistrationLacks(t *testing.T) {
	t.Parallel()
	for text, isLate := range map[string]bool{"2027-12-14": false, "2027-12-15": true} {
		p := started(t)
		p.today = day(t, text)
		e := enteredOn(p.today, on(p.today, passed(t, 2)))
		e.AcceptBy = e.FindAcceptanceDays(p.book.Terms, limits(t), calendar.Official())
		assert.Equal(t, isLate, p.after(e).book.Summary("c1").WasLate, text)
	}
}
