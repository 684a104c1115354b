package contracts

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// The second half is accepted on day 0, and must be paid by day 30.
func TestAPaymentKeepsItsDay(t *testing.T) {
	t.Parallel()
	start, terms := day(t, "2027-12-01"), care(t)
	terms.Case = "XW-CG-2026-001"
	at := func(n int, e Entry) Entry {
		e.At = start.AddDays(n).Start()
		return e
	}
	accept := func(n int) Entry {
		return at(n, on(start.AddDays(n), accepted(t, 2, Judged{Item: 1, Verdict: Passed})))
	}
	pay := func(n int) Entry { return at(n, on(start.AddDays(n), paid(t, 2, 456_000_00, "P1"))) }
	undo := func(n, seq int) Entry { return at(n, Entry{Undo: &Undo{Seq: seq}}) }
	review := func(approved bool) Entry { return at(35, Entry{Review: &Review{Seq: 4, Approved: approved}}) }
	part := at(60, on(start.AddDays(60), paid(t, 2, 100, "P1")))

	agreesToPayment := at(35, Entry{Review: &Review{Seq: 5, Approved: true}})
	corrected := undo(34, 2)
	corrected.By = procedure.SystemEngine
	for name, test := range map[string]struct {
		entries         []Entry
		due             int // 0: nothing is owed
		wasLate, awaits bool
	}{
		"reversed on the same day": {
			entries: []Entry{undo(0, 2), accept(5)},
			due:     35,
			wasLate: false,
			awaits:  false,
		},
		"reversed before the day": {
			entries: []Entry{undo(29, 2), accept(29)},
			due:     30,
			wasLate: false,
			awaits:  true,
		},
		"reversed after the day": {
			entries: []Entry{undo(34, 2), accept(34)},
			due:     30,
			wasLate: true,
			awaits:  true,
		},
		"reversed twice": {
			entries: []Entry{undo(34, 2), accept(34), undo(34, 4), accept(34)},
			due:     30,
			wasLate: true,
			awaits:  true,
		},
		"reversed behind a payment": {
			entries: []Entry{pay(34), undo(34, 3), undo(34, 2), accept(34)},
			due:     30,
			wasLate: true,
			awaits:  true,
		},
		"entered again with its day": {
			entries: []Entry{undo(9, 2), at(9, accept(0))},
			due:     30,
			wasLate: false,
			awaits:  false,
		},
		"not entered again": {entries: []Entry{undo(34, 2)}, due: 0, wasLate: true, awaits: false},
		"the head agrees": {
			entries: []Entry{undo(34, 2), accept(34), review(true)},
			due:     64,
			wasLate: false,
			awaits:  false,
		},
		"the head refuses": {
			entries: []Entry{undo(34, 2), accept(34), review(false)},
			due:     30,
			wasLate: true,
			awaits:  false,
		},
		"corrected in the case": {
			entries: []Entry{corrected, accept(34)},
			due:     64,
			wasLate: false,
			awaits:  false,
		},
		"paid without the review": {
			entries: []Entry{undo(29, 2), accept(29), pay(31)},
			due:     0,
			wasLate: true,
			awaits:  true,
		},
		"the head agrees afterwards": {
			entries: []Entry{undo(29, 2), accept(29), pay(31), review(true)},
			due:     0,
			wasLate: false,
			awaits:  false,
		},
		"paid by the kept day": {
			entries: []Entry{undo(29, 2), accept(29), pay(30)},
			due:     0,
			wasLate: false,
			awaits:  false,
		},
		"paid after both days": {
			entries: []Entry{undo(29, 2), accept(29), pay(60)},
			due:     0,
			wasLate: true,
			awaits:  false,
		},
		"a part paid after both days": {
			entries: []Entry{undo(29, 2), accept(29), part, review(true)},
			due:     59,
			wasLate: true,
			awaits:  false,
		},
		"a late payment is reversed": {
			entries: []Entry{pay(31), undo(32, 3)},
			due:     30,
			wasLate: true,
			awaits:  false,
		},
		"a late payment is dated back": {
			entries: []Entry{pay(31), undo(32, 3), at(32, pay(30))},
			due:     0,
			wasLate: true,
			awaits:  true,
		},
		"the head agrees to its day": {
			entries: []Entry{pay(31), undo(32, 3), at(32, pay(30)), agreesToPayment},
			due:     0,
			wasLate: false,
			awaits:  false,
		},
		"paid on the last day": {entries: []Entry{pay(30)}, due: 0, wasLate: false, awaits: false},
		"a payment's day was mistyped": {
			entries: []Entry{pay(31), undo(31, 3), at(31, pay(30))},
			due:     0,
			wasLate: false,
			awaits:  false,
		},
		"overdue work gets a later day": {
			entries: []Entry{at(1, Entry{Change: &Change{Milestone: 1, Due: start}})},
			due:     30,
			wasLate: true,
			awaits:  false,
		},
	} {
		entries := append([]Entry{{Agreed: &terms}, accept(0)}, test.entries...)
		for i := range entries {
			entries[i].Seq = i + 1
		}
		b, err := Fold(entries)
		require.NoError(t, err)
		s, due := b.Summary(""), 0
		if !s.PayBy.IsZero() {
			due = start.DaysUntil(s.PayBy)
		}
		assert.Equal(t, test.due, due, name)
		assert.Equal(t, test.wasLate, s.WasLate, name)
		assert.Equal(t, test.awaits, s.Review, name)
		if test.awaits {
			awaited := slicex.First(entries, func(e Entry) bool { return b.AwaitsReview(e.Seq) })
			assert.ErrorContains(t, checker{Book: b}.checkReview(Entry{
				Review: &Review{Seq: awaited.Seq, Approved: true},
			}), "街道负责人或区政府办", name)
		}
	}
}

func TestOverdueWorkStaysOnRecord(t *testing.T) {
	t.Parallel()
	terms := care(t)
	terms.Case = ""
	due := terms.Milestones[0].Due
	accept := func(n int) Entry { return on(due.AddDays(n), accepted(t, 1, Judged{Item: 1, Verdict: Passed})) }
	for name, c := range map[string]struct {
		registered, entered int // days after the milestone's
		entry               Entry
		wasLate             bool
	}{
		"voided in time":        {-9, 0, Entry{Void: &Void{}}, false},
		"voided afterwards":     {-9, 1, Entry{Void: &Void{}}, true},
		"accepted in time":      {-9, 1, accept(0), false},
		"accepted afterwards":   {-9, 1, accept(1), true},
		"registered afterwards": {1, 1, accept(1), false},
	} {
		c.entry.Seq, c.entry.At = 2, due.AddDays(c.entered).Start()
		b, err := Fold([]Entry{{Seq: 1, Agreed: &terms, At: due.AddDays(c.registered).Start()}, c.entry})
		require.NoError(t, err)
		assert.Equal(t, c.wasLate, b.Summary("").WasLate, name)
	}
}

func TestAnEntryThatIsTimelyOnlyByItsOwnDateRaisesADoubt(t *testing.T) {
	t.Parallel()
	const datedBack = doubt + "届满后补登"
	p := started(t)
	due := day(t, "2027-05-31")
	payBy := day(t, "2027-07-05")
	accept := func(dated, entered int) Entry {
		return enteredOn(due.AddDays(entered), on(due.AddDays(dated), firstHalf(t)))
	}
	pay := func(dated, entered int) Entry {
		return enteredOn(payBy.AddDays(entered), on(payBy.AddDays(dated), paid(t, 2, 1, "P1")))
	}
	ofCase := func(number string) *play { return registered(t, func(c *Terms) { c.Case = number }) }
	since := func(d calendar.Date) *play { return unregistered(t).after(enteredOn(d, Entry{Agreed: new(care(t))})) }
	rework := on(due,
		accepted(t, 1, Judged{Item: 1, Verdict: Rework, Why: "少做"}, Judged{Item: 2, Verdict: Rework, Why: "少做"}))
	owed := p.after(enteredOn(payBy, passed(t, 2)))

	attempts{
		"accepted on the day":        {p, accept(0, 0), ""},
		"accepted late":              {p, accept(1, 1), ""},
		"an acceptance dated back":   {since(due), accept(0, 1), datedBack},
		"registered afterwards":      {since(due.AddDays(1)), accept(0, 1), datedBack},
		"in a small purchase":        {ofCase("XW-" + purchases.SmallPrefix + "-2026-001"), accept(0, 1), datedBack},
		"in a case with a task":      {ofCase(caseNumber), accept(0, 1), ""},
		"a timely one corrected":     {p.after(accept(0, 0), undo(2)), accept(0, 1), ""},
		"a late one corrected":       {p.after(accept(1, 1), undo(2)), accept(0, 1), datedBack},
		"another one corrected":      {p.after(passed(t, 2), undo(2)), accept(0, 1), datedBack},
		"after rework":               {p.after(rework), accept(0, 1), datedBack},
		"paid on the day":            {owed, pay(0, 0), ""},
		"paid late":                  {owed, pay(1, 1), ""},
		"a payment dated back":       {owed, pay(0, 1), datedBack},
		"never shown as due":         {p.after(enteredOn(payBy.AddDays(1), passed(t, 2))), pay(0, 1), datedBack},
		"a timely payment corrected": {owed.after(pay(0, 0), undo(3)), pay(0, 1), ""},
		"corrected to another day":   {owed.after(pay(-1, 0), undo(3)), pay(0, 1), datedBack},
		"dated back twice":           {owed.after(pay(0, 1), undo(3)), pay(0, 1), datedBack},
	}.check(t)
}

func TestAnEntryThatWasStoredAsDatedBackIsLateUntilTheHeadAgrees(t *testing.T) {
	t.Parallel()
	due, payBy := day(t, "2027-05-31"), day(t, "2027-07-05")
	late := payBy.AddDays(1)
	pay := func(dated calendar.Date) Entry { return enteredOn(late, on(dated, paid(t, 2, 1, "P1"))) }
	accept := func(dated calendar.Date) Entry { return enteredOn(late, on(dated, firstHalf(t))) }
	p := started(t)
	owed := p.after(enteredOn(payBy, passed(t, 2)))
	stored := func(in *play, e Entry) *play {
		e.DatedBack = true
		return in.storedAsGiven(e)
	}
	reversedNextDay := stored(owed, pay(payBy)).after(enteredOn(late.AddDays(1), undo(3)))

	for name, datedBack := range map[string]*play{
		"a payment":                stored(owed, pay(payBy)),
		"after a late payment":     stored(owed.after(pay(late), enteredOn(late, undo(3))), pay(payBy)),
		"an acceptance":            stored(p, accept(due)),
		"after a late acceptance":  stored(p.after(accept(late), enteredOn(late, undo(2))), accept(due)),
		"reversed on the next day": stored(reversedNextDay, pay(payBy)),
	} {
		seq := datedBack.last().Seq
		assert.True(t, datedBack.book.Summary("").WasLate, name)
		assert.Contains(t, datedBack.book.DescribePostponement(seq), "经复核同意方可不计为逾期", name)
		assert.True(t, datedBack.after(review(seq, false)).book.Summary("").WasLate, name)
		assert.False(t, datedBack.after(review(seq, true)).book.Summary("").WasLate, name)
	}
}

func TestWhichMissedDaysStayOnRecord(t *testing.T) {
	t.Parallel()
	const (
		work    = "“上半年”应在2027年5月31日（周一）以前完成并验收，第 2 笔验收时已逾期。"
		money   = "“上半年”应在2027年7月5日（周一）以前支付，第 3 笔"
		payment = money + "支付时已逾期。"
	)

	p := started(t)
	last := day(t, "2027-07-05")
	late := day(t, "2027-07-06")
	pay := func(voucher string) Entry { return enteredOn(late, on(late, paid(t, 1, 1, voucher))) }
	byCase := func(e Entry) Entry { return enteredBy(procedure.SystemEngine, enteredOn(p.today, e)) }
	project := registered(t, func(c *Terms) { c.Channel, c.Case = rules.Grant, caseNumber })
	owed, acceptedLate := p.after(firstHalf(t)), p.after(enteredOn(late, firstHalf(t)))
	for name, c := range map[string]struct {
		in   *play
		want string
	}{
		"late work":         {acceptedLate, work},
		"reversed that day": {acceptedLate.after(enteredOn(late, undo(2))), ""},
		"other work":        {p.after(enteredOn(late, passed(t, 2))), ""},
		"work that its case judges": {
			registered(t, func(c *Terms) { c.Case = caseNumber }).after(enteredOn(late, firstHalf(t))),
			"",
		},
		"voided by its case":     {p.after(byCase(voided())), ""},
		"voided on the last day": {owed.after(enteredOn(last, voided())), ""},
		"two late payments":      {owed.after(pay("P1"), pay("P2")), payment},
		"the second is reversed": {owed.after(pay("P1"), pay("P2"), enteredOn(late, undo(4))), payment},
		"corrected in the case":  {owed.after(pay("P1"), byCase(undo(3))), ""},
		"another milestone is paid": {
			owed.after(on(late, passed(t, 2)), on(late, paid(t, 2, 1, "P1"))),
			"",
		},
		"other entries while overdue":           {owed.after(enteredOn(late, served(t, 2))), ""},
		"a project's end awaits its settlement": {project.after(passed(t, 2), enteredOn(late, settledAt(t, 1))), ""},
		"reversed while overdue":                {owed.after(enteredOn(late, undo(2))), money + "冲销时已逾期。"},
	} {
		assert.Equal(t, c.want, strings.Join(c.in.book.DescribeMissed(), ""), name)
	}
}

// postponed returns a contract whose entry 4 would move the payment of the second half from 5 to 20 July.
func postponed(t *testing.T) *play {
	again := day(t, "2027-06-20")
	return started(t).after(passed(t, 2), enteredOn(again, undo(2)), on(again, passed(t, 2)))
}

func TestTheHeadIsToldWhatAnEntryWouldPostpone(t *testing.T) {
	t.Parallel()
	p := postponed(t)
	require.Equal(t, day(t, "2027-07-05"), p.book.BookedMilestone(2).PayBy)
	require.True(t, p.book.NeedsHead(4))
	require.Equal(t, day(t, "2027-07-05"), p.book.DayKeptAgainst(4))
	require.Zero(t, p.book.DayKeptAgainst(3))
	require.Zero(t, p.after(review(4, true)).book.DayKeptAgainst(4))

	pay := func(d string, fen int64) Entry { return on(day(t, d), paid(t, 2, fen, d)) }
	late := started(t).after(firstHalf(t), passed(t, 2), pay("2027-07-06", 1))
	reversed := late.after(enteredOn(day(t, "2027-07-07"), undo(4)))
	lastDay := p.after(pay("2027-07-20", 456_000_00))
	for name, c := range map[string]struct {
		in   *play
		seq  int
		want string
	}{
		"unpaid":                {p.after(served(t, 1)), 4, "^“下半年”.*仍为2027年7月5日.*复核同意后改为2027年7月20日"},
		"paid on the later day": {lastDay, 4, "^“下半年”.*7月5日.*计为逾期.*期限改为2027年7月20日"},
		"dated back":            {reversed.after(pay("2027-07-05", 1)), 6, "^“下半年”.*由2027年7月6日.*改为2027年7月5日"},
		"an earlier day":        {p.after(undo(4), on(day(t, "2027-06-01"), passed(t, 2))), 6, "^$"},
		"late again":            {reversed.after(pay("2027-07-06", 1)), 6, "^$"},
		"another milestone":     {reversed.after(paid(t, 1, 1, "P1")), 6, "^$"},
		"a further payment":     {late.after(pay("2027-07-05", 1)), 5, "^$"},
		"no entry":              {late, 0, "^$"},
	} {
		assert.Regexp(t, c.want, c.in.book.DescribePostponement(c.seq), name)
	}

	require.Empty(t, lastDay.after(review(4, true)).book.DescribeMissed())
	require.NotEmpty(t, lastDay.after(funded(2027, 1), review(6, true)).book.DescribeMissed(), "another review")
	require.NotEmpty(t, reversed.after(pay("2027-07-05", 1), review(6, false)).book.DescribeMissed())
}

func TestAFinalSumGivesNoMoreTimeForWhatIsOverdue(t *testing.T) {
	t.Parallel()
	p := granted(t).after(passed(t, 2))
	for entered, want := range map[string]string{"2027-07-05": "2027-07-20", "2027-07-06": "2027-07-05"} {
		settled := p.after(enteredOn(day(t, entered), settledAt(t, 500_000_00)))
		require.Equal(t, want, settled.book.Stages[1].PayBy.String())
		require.Equal(t, "2027-07-20", settled.after(paid(t, 2, 456_000_00, "P1")).book.Stages[1].PayBy.String(),
			"the rest was never overdue")
	}
}

func TestAContractThatIsRegisteredAgainKeepsItsDaysOfPayment(t *testing.T) {
	t.Parallel()
	void := granted(t).after(passed(t, 2), enteredOn(day(t, "2027-06-04"), voided())).book
	kept := func(milestone int) []KeptDay { return []KeptDay{{milestone, day(t, "2027-07-05"), 456_000_00}} }
	daysFor := func(all ...Milestone) []KeptDay { return void.KeptDaysFor(Terms{Milestones: all}) }
	same := Milestone{Name: "下半年"}
	other := Milestone{Name: "全年"}
	advance := Milestone{Name: "下半年", Advance: true}
	require.Equal(t, kept(2), daysFor(other, same))
	require.Equal(t, kept(1), daysFor(other))
	require.Equal(t, kept(2), daysFor(advance, other))
	require.Empty(t, daysFor(advance))
	p := unregistered(t)
	p = p.after(Entry{Agreed: new(care(t)), Kept: kept(2)}, on(p.today, firstHalf(t)), on(p.today, passed(t, 2)))
	require.Equal(t, []string{"2027-12-31", "2027-07-05"},
		slicex.Map(p.book.Stages, func(s Stage) string { return s.PayBy.String() }))
}

func TestAPaymentIsNotMissedAfterItsRejection(t *testing.T) {
	t.Parallel()
	last, late := day(t, "2027-07-05"), day(t, "2027-07-06")
	contract, more := unreviewed(t).after(firstHalf(t)), started(t).after(pending(supplement(t)), passed(t, 3))
	for name, c := range map[string]struct {
		in      *play
		next    Entry
		wasLate bool
	}{
		"rejected on the last day": {
			in:      contract.after(enteredOn(last, review(1, false))),
			next:    voided(),
			wasLate: false,
		},
		"rejected when overdue": {
			in:      contract.after(enteredOn(late, review(1, false))),
			next:    voided(),
			wasLate: true,
		},
		"approved":           {in: contract.after(review(1, true)), next: voided(), wasLate: true},
		"its supplement":     {in: more.after(review(2, false)), next: undo(3), wasLate: false},
		"another supplement": {in: more.after(passed(t, 2), review(2, false)), next: undo(4), wasLate: true},
		"a supplement's contract": {
			in:      unreviewed(t).after(supplement(t), passed(t, 3), review(1, false)),
			next:    undo(3),
			wasLate: false,
		},
	} {
		b := c.in.after(enteredOn(late, c.next)).book
		assert.Equal(t, c.wasLate, b.Summary("").WasLate, name)
		assert.Len(t, b.KeptDaysFor(care(t)), 1, "%s: registering it again gains no time", name)
	}
}

func TestOverdueWorkStaysLateWhenItsNewDayIsReversed(t *testing.T) {
	t.Parallel()
	today, due := day(t, "2027-06-10"), day(t, "2027-05-31")
	p := started(t).after(enteredOn(today, moved(t, 1, "2027-06-30")), enteredOn(today, undo(2)))
	require.True(t, p.book.Summary("c1").WasLate)

	p = p.after(on(due, firstHalf(t)), on(due, paid(t, 1, 456_000_00, "P1")))
	require.False(t, p.book.AwaitsReview(p.last().Seq), "a payment cannot make the work timely")
}
