package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/storetest"
)

// seedDelays records cases whose task at the first street is due on 10 September, and returns noon on the 16th.
func seedDelays(t *testing.T, b storetest.Bundle) time.Time {
	storetest.SaveTree(t, b)
	handOn := func(c dueCase) {
		own := procedure.Redated{
			Task:    c.task,
			Due:     new(inSeptember(20).End()),
			Overdue: &procedure.Overdue{Due: inSeptember(10).End()},
		}
		c.on(13, procedure.TaskMoved, procedure.Moved{
			Task:     c.task,
			How:      procedure.ActTransfer,
			Holder:   storetest.StreetB,
			Deadline: &own,
		})
	}

	for number, script := range map[string]func(dueCase){
		"late":           func(dueCase) {},
		"late-twice":     func(c dueCase) { c.Task(storetest.StreetB, 1) },
		"paused-in-time": func(c dueCase) { c.pause(9) },
		"paused-late":    func(c dueCase) { c.pause(12) },
		"handed-on":      handOn,
		"suspended": func(c dueCase) {
			c.on(12, procedure.CaseSuspended, procedure.Suspended{Since: inSeptember(12).Start()})
		},
		"ended-in-time": func(c dueCase) {
			c.Says("review", 1, storetest.StreetB, "", procedure.Agree)
			c.answer(9, false, nil)
			c.Ends(procedure.Completed)
		},
		"ended-late": func(c dueCase) {
			c.Says("review", 1, storetest.StreetB, "", procedure.Agree)
			c.answer(14, true, nil)
			c.Ends(procedure.Completed)
		},
	} {
		c := newDueCase(number)
		script(c)
		storetest.AppendAll(t, b, c.Script)
	}
	return inSeptember(16).Start().Add(12 * time.Hour)
}

func testLateCases(t *testing.T, b storetest.Bundle) {
	now := seedDelays(t, b)
	days := func(from, to int) record.Days { return record.Days{From: inSeptember(from), To: inSeptember(to)} }
	stillLate := []string{"late", "late-twice", "paused-late"}
	twice := []string{"late-twice"}
	parts := []record.Part{{Unit: "XW-01"}, {Unit: "XW-02", Itself: true}}

	for _, c := range []struct {
		name   string
		filter record.CaseFilter
		want   []string
		inB    []string // those that count for the second street
	}{
		{
			name:   "late",
			filter: record.CaseFilter{Focus: record.FocusLate},
			want:   stillLate,
			inB:    twice,
		},
		{
			name:   "late today",
			filter: record.CaseFilter{LateOn: inSeptember(16)},
			want:   stillLate,
			inB:    twice,
		},
		{
			name:   "late on the last day",
			filter: record.CaseFilter{LateOn: inSeptember(10)},
			want:   twice,
			inB:    twice,
		},
		{
			name:   "late on the next day",
			filter: record.CaseFilter{LateOn: inSeptember(11)},
			want:   append([]string{"handed-on", "ended-late", "suspended"}, stillLate...),
			inB:    twice,
		},
		{
			name:   "late after the transfer",
			filter: record.CaseFilter{LateOn: inSeptember(13)},
			want:   append([]string{"ended-late"}, stillLate...),
			inB:    twice,
		},
		{
			name:   "not on time",
			filter: record.CaseFilter{OnTime: new(false), Closed: days(1, 16)},
			want:   []string{"ended-late"},
		},
		{
			name:   "ended",
			filter: record.CaseFilter{Closed: days(9, 13)},
			want:   []string{"ended-in-time"},
			inB:    []string{"ended-in-time"},
		},
		{
			name:   "due",
			filter: record.CaseFilter{Due: days(20, 20)},
			want:   []string{"handed-on"},
			inB:    []string{"handed-on"},
		},
		{
			name:   "due later",
			filter: record.CaseFilter{Due: record.Days{From: inSeptember(21)}},
		},
		{
			name:   "filed earlier",
			filter: record.CaseFilter{Started: record.Days{To: calendar.DateOf(storetest.Now).AddDays(-1)}},
		},
		{
			name:   "awaited",
			filter: record.CaseFilter{Focus: record.FocusAwaited},
			want:   append([]string{"handed-on", "suspended", "paused-in-time"}, stillLate...),
			inB:    []string{"late-twice", "handed-on"},
		},
	} {
		f := c.filter
		f.Now, f.HeldBy = now, record.HeldByOwn
		require.ElementsMatch(t, c.want, listed(t, b, storetest.Everything, f), c.name)
		tally, err := b.Tally(t.Context(), storetest.Everything, f, parts)
		require.NoError(t, err)
		require.Equal(t, []int{len(c.want), len(c.want)}, []int{tally.Total, tally.Kinds[storetest.Kind]}, c.name)

		f.Area = "XW-01"
		require.Len(t, listed(t, b, storetest.Everything, f), tally.Parts["XW-01"], c.name)
		f.Area, f.HeldBy = "XW-02", record.HeldByItself
		require.ElementsMatch(t, c.inB, listed(t, b, storetest.Everything, f), c.name)
		require.Len(t, c.inB, tally.Parts["XW-02"], c.name)
	}

	timely := record.CaseFilter{OnTime: new(true), Now: now}
	require.Equal(t, []string{"ended-in-time"}, listed(t, b, storetest.Everything, timely))
	timely.Area, timely.HeldBy = "XW-02", record.HeldByOwn
	require.Len(t, listed(t, b, storetest.Everything, timely), 2, "another street's delay does not count")
}

func testLateWork(t *testing.T, b storetest.Bundle) {
	now := seedDelays(t, b)
	street := record.Scope{{Paths: []string{"/T/XW/XW-01/"}}}

	work, err := b.LateWork(t.Context(), street, now)
	require.NoError(t, err)
	require.Equal(t, []string{"late-twice.4", "late.4", "paused-late.4"},
		slicex.Map(work, func(w record.LateWork) string { return w.Task }))
	require.True(t, work[2].Due.Equal(inSeptember(10).End()), "a paused task has the deadline that it has missed")

	want := []string{"late-twice", "late", "paused-late"}
	positions, err := b.Positions(t.Context(), storetest.Everything, storetest.Kind, now)
	require.NoError(t, err)
	late := slicex.Filter(positions, func(p record.Position) bool { return p.Late })
	require.ElementsMatch(t, append(want, "late-twice"),
		slicex.Map(late, func(p record.Position) string { return p.Number }), "the diagram has no suspended case")

	district := record.Scope{{Paths: []string{"/T/XW/"}}}
	desk, err := b.Tasks(t.Context(), district, record.TaskFilter{Box: record.BoxOverdue, Others: true, Now: now})
	require.NoError(t, err)
	require.ElementsMatch(t, want, slicex.Map(desk.Items, func(task record.Task) string { return task.Case }))

	spans, err := b.LateSpans(t.Context(), street, "", inSeptember(1), now)
	require.NoError(t, err)
	require.Len(t, spans, 6)
	require.Subset(t, spans, []record.LateSpan{
		{Case: "late", Days: record.Days{From: inSeptember(11)}},
		{Case: "handed-on", Days: record.Days{From: inSeptember(11), To: inSeptember(12)}},
		{Case: "ended-late", Days: record.Days{From: inSeptember(11), To: inSeptember(13)}},
	})

	coming, err := b.ComingCases(t.Context(), storetest.Everything, "", now)
	require.NoError(t, err)
	require.Len(t, coming, 1)
	require.Equal(t, "handed-on 2026-09-20 XW-02", coming[0].Case+" "+coming[0].Day.String()+" "+coming[0].Unit)
}

// A case is not late on the days of a suspension, and stays late on the days before it.
func testLateAroundSuspension(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	suspend := func(c dueCase, day int) {
		c.on(day, procedure.CaseSuspended, procedure.Suspended{Since: inSeptember(day).Start()})
	}
	lift := func(c dueCase, day int) { c.on(day, procedure.CaseContinued, procedure.Suspended{}) }
	keepDelay := func(c dueCase) { // as the workflow does for a default period
		suspend(c, 13)
		c.on(17, procedure.TaskRedated, procedure.Redated{Task: c.task, Due: new(inSeptember(14).End())})
		lift(c, 17)
	}

	want := map[string][]int{}
	seed := func(number string, days []int, script func(dueCase)) {
		c := newDueCase(number)
		script(c)
		storetest.AppendAll(t, b, c.Script)
		want[number] = days
	}
	seed("still", []int{11, 12}, func(c dueCase) { suspend(c, 13) })
	seed("twice", []int{12, 13, 16, 17, 18, 19, 20}, func(c dueCase) {
		suspend(c, 8)
		lift(c, 12)
		suspend(c, 14)
		lift(c, 16)
	})
	seed("moved", []int{11, 12, 17, 18, 19, 20}, keepDelay)
	seed("answered", []int{11, 12, 17, 18}, func(c dueCase) {
		keepDelay(c)
		c.answer(19, true, nil)
	})

	now := inSeptember(20).Start().Add(12 * time.Hour)
	spans, err := b.LateSpans(t.Context(), storetest.Everything, "", inSeptember(1), now)
	require.NoError(t, err)

	inList, inLine := map[string][]int{}, map[string][]int{}
	for day := 1; day <= 20; day++ {
		date := inSeptember(day)
		for _, number := range listed(t, b, storetest.Everything, record.CaseFilter{LateOn: date, Now: now}) {
			inList[number] = append(inList[number], day)
		}
		for _, span := range spans {
			if !date.Before(span.Days.From) && (span.Days.To.IsZero() || !date.After(span.Days.To)) {
				inLine[span.Case] = append(inLine[span.Case], day)
			}
		}
	}
	require.Equal(t, want, inList)
	require.Equal(t, want, inLine)
}
