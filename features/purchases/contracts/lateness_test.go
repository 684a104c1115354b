package contracts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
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
	for name, c := range map[string]struct {
		entries         []Entry
		due             int // 0: nothing is owed
		wasLate, awaits bool
	}{
		"reversed on the same day":      {[]Entry{undo(0, 2), accept(5)}, 35, false, false},
		"reversed before the day":       {[]Entry{undo(29, 2), accept(29)}, 30, false, true},
		"reversed after the day":        {[]Entry{undo(34, 2), accept(34)}, 30, true, true},
		"reversed twice":                {[]Entry{undo(34, 2), accept(34), undo(34, 4), accept(34)}, 30, true, true},
		"reversed behind a payment":     {[]Entry{pay(34), undo(34, 3), undo(34, 2), accept(34)}, 30, true, true},
		"entered again with its day":    {[]Entry{undo(9, 2), at(9, accept(0))}, 30, false, false},
		"not entered again":             {[]Entry{undo(34, 2)}, 0, true, false},
		"the head agrees":               {[]Entry{undo(34, 2), accept(34), review(true)}, 64, false, false},
		"the head refuses":              {[]Entry{undo(34, 2), accept(34), review(false)}, 30, true, false},
		"corrected in the case":         {[]Entry{corrected, accept(34)}, 64, false, false},
		"paid without the review":       {[]Entry{undo(29, 2), accept(29), pay(31)}, 0, true, true},
		"the head agrees afterwards":    {[]Entry{undo(29, 2), accept(29), pay(31), review(true)}, 0, false, false},
		"paid by the kept day":          {[]Entry{undo(29, 2), accept(29), pay(30)}, 0, false, false},
		"paid after both days":          {[]Entry{undo(29, 2), accept(29), pay(60)}, 0, true, false},
		"a part paid after both days":   {[]Entry{undo(29, 2), accept(29), part, review(true)}, 59, true, false},
		"a late payment is reversed":    {[]Entry{pay(31), undo(32, 3)}, 30, true, false},
		"a late payment is dated back":  {[]Entry{pay(31), undo(32, 3), at(32, pay(30))}, 0, true, true},
		"the head agrees to its day":    {[]Entry{pay(31), undo(32, 3), at(32, pay(30)), agreesToPayment}, 0, false, false},
		"paid on the last day":          {[]Entry{pay(30)}, 0, false, false},
		"a payment's day was mistyped":  {[]Entry{pay(31), undo(31, 3), at(31, pay(30))}, 0, false, false},
		"overdue work gets a later day": {[]Entry{at(1, Entry{Change: &Change{Milestone: 1, Due: start}})}, 30, true, false},
	} {
		entries := append([]Entry{{Agreed: &terms}, accept(0)}, c.entries...)
		for i := range entries {
			entries[i].Seq = i + 1
		}
		b, err := Fold(entries)
		require.NoError(t, err)
		s, due := b.Summary(""), 0
		if !s.PayBy.IsZero() {
			due = start.DaysUntil(s.PayBy)
		}
		assert.Equal(t, []any{c.due, c.wasLate, c.awaits}, []any{due, s.WasLate, s.Review}, name)
		if c.awaits {
			awaited := procedure.First(entries, func(e Entry) bool { return b.AwaitsReview(e.Seq) })
			assert.ErrorContains(t, b.checkReview(Entry{Review: &Review{Seq: awaited.Seq, Approved: true}}), "街道负责人或者区政府办", name)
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
