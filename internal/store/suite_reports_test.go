package store_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/filetest"
)

func endOf(month time.Month, day int) *time.Time {
	end := calendar.Date{Year: 2026, Month: month, Day: day}.End()
	return &end
}

func days(t *testing.T, b storetest.Bundle, s record.Scope, f record.SpellFilter) []record.SpellSum {
	t.Helper()
	sums, err := b.SpellSums(t.Context(), s, calendar.Official(), f)
	require.NoError(t, err)
	slices.SortFunc(sums, func(a, b record.SpellSum) int {
		return cmp.Or(strings.Compare(a.Stage, b.Stage), strings.Compare(a.Unit, b.Unit), a.Days-b.Days)
	})
	return sums
}

func sept(from, to int) record.SpellFilter {
	return record.SpellFilter{
		From: calendar.Date{Year: 2026, Month: time.September, Day: from},
		To:   calendar.Date{Year: 2026, Month: time.September, Day: to},
	}
}

// What took how long, worked out by hand with the calendar of 2026: 19 and 20 September are a weekend but the 20th is
// worked, and 25 to 27 are the 中秋 break.
func testSpells(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	review, hearing := "review", "hearing"
	script := storetest.NewScript(storetest.CaseOwn)
	// Opened on Tuesday 1 September, answered on Friday the 4th: 3 working days.
	first := script.SetDay(time.September, 1, 9).OpenTask(review, storetest.Office, endOf(time.September, 7))
	script.SetDay(time.September, 4, 17).AnswerTask(first, review, storetest.Office, false)
	// The same day: 0.
	same := script.SetDay(time.September, 4, 18).OpenTask(review, storetest.Office, endOf(time.September, 10))
	script.SetDay(time.September, 4, 19).AnswerTask(same, review, storetest.Office, false)
	// From Thursday the 17th to Monday the 28th: 18, 20 (worked), 21 to 24, 28: 7. Late, with both cards.
	late := script.SetDay(time.September, 17, 9).OpenTask(hearing, storetest.StreetA, endOf(time.September, 22))
	script.SetDay(time.September, 22, 9).Remind(late, procedure.RungYellow)
	script.SetDay(time.September, 23, 0).Remind(late, procedure.RungRed)
	script.SetDay(time.September, 28, 9).AnswerTask(late, hearing, storetest.StreetA, true)
	// Nobody answered: closed by the clock. 22 and 23 and 24: 3 working days.
	silent := script.SetDay(time.September, 21, 9).OpenTask(hearing, storetest.StreetB, endOf(time.September, 24))
	script.SetDay(time.September, 25, 0).Remind(silent, procedure.RungRed)
	script.Add(procedure.TaskClosed, procedure.SystemClock, "", procedure.Dropped{
		Task:  silent,
		Cause: procedure.DropSilent,
		Why:   procedure.WhySilent,
	})
	// Withdrawn without an answer: no figure.
	gone := script.SetDay(time.September, 21, 9).OpenTask(hearing, storetest.StreetB, nil)
	script.Add(procedure.TaskClosed, procedure.SystemEngine, "", procedure.Dropped{Task: gone, Why: "办件已撤销"})
	// The clock stood from Tuesday the 8th to Thursday the 10th: of 8 to 11 only the 8th and the 11th
	// count, beside the 7th.
	paused := script.SetDay(time.September, 6, 9).OpenTask(review, storetest.Office, endOf(time.September, 14))
	script.SetDay(time.September, 8, 9).Add(procedure.TaskRedated, procedure.SystemEngine, "",
		procedure.Redated{Task: paused})
	script.SetDay(time.September, 10, 9).Add(procedure.TaskRedated, procedure.SystemEngine, "", procedure.Redated{
		Task: paused,
		Due:  endOf(time.September, 16),
		Day:  "2026-09-16",
	})
	script.SetDay(time.September, 11, 9).AnswerTask(paused, review, storetest.Office, false)
	// Taken back: it has not ended after all, until it is answered again, 5 working days after it was opened.
	back := script.SetDay(time.September, 1, 10).OpenTask(review, storetest.Office, nil)
	script.SetDay(time.September, 2, 9).AnswerTask(back, review, storetest.Office, false)
	script.SetDay(time.September, 3, 9).Add(procedure.TaskReopened, storetest.Officer, "", procedure.Tasked{Task: back})
	storetest.AppendAll(t, bundle, script)
	task := func(stage, unit string, days, count, dated int) record.SpellSum {
		return record.SpellSum{
			What:  record.SpellTask,
			Kind:  storetest.Kind,
			Stage: stage,
			Unit:  unit,
			Days:  days,
			Count: count,
			Dated: dated,
		}
	}
	lateOne, silentOne := task(hearing, "XW-01", 7, 1, 1), task(hearing, "XW-02", 3, 1, 1)
	lateOne.Late, lateOne.Red = 1, 1
	silentOne.Late = 1
	silentOne.Silent = 1
	silentOne.Red = 1
	want := []record.SpellSum{
		lateOne,
		silentOne,
		task(review, "XW-BG", 0, 1, 1),
		task(review, "XW-BG", 3, 1, 1),
		task(review, "XW-BG", 3, 1, 1),
	}
	require.Equal(t, want, days(t, bundle, storetest.Everything, sept(1, 30)), "what was taken back is not among them")

	script.SetDay(time.September, 8, 9).AnswerTask(back, review, storetest.Office, false)
	storetest.AppendAll(t, bundle, script)
	require.Contains(t, days(t, bundle, storetest.Everything, sept(8, 8)), task(review, "XW-BG", 5, 1, 0))
	rebuild(t, bundle)
	require.Len(t, days(t, bundle, storetest.Everything, sept(1, 30)), len(want)+1)

	// The period is of ends, both days inclusive.
	require.Equal(t, []record.SpellSum{lateOne}, days(t, bundle, storetest.Everything, sept(26, 28)))
	require.Empty(t, days(t, bundle, storetest.Everything, sept(26, 27)))
	// A unit is its subtree, and a scope oversees its own only.
	f := sept(1, 30)
	f.Unit = "XW-01"
	require.Equal(t, []record.SpellSum{lateOne}, days(t, bundle, storetest.Everything, f))
	f.Unit = "XW"
	require.Len(t, days(t, bundle, storetest.Everything, f), len(want)+1)
	street := record.Scope{{Paths: []string{"/T/XW/XW-02/"}}}
	require.Equal(t, []record.SpellSum{silentOne}, days(t, bundle, street, sept(1, 30)))
	f.Unit = "XW-01"
	require.Empty(t, days(t, bundle, street, f), "a unit that one does not oversee")
	require.Empty(t, days(t, bundle, record.Scope{}, sept(1, 30)))
	limited := record.Scope{{Kinds: []procedure.Kind{storetest.Kind}, Paths: []string{"/T/"}}}
	require.Empty(t, days(t, bundle, limited, sept(1, 30)), "a deputy for some procedures oversees nobody")
	limited[0].OverseesKinds = true
	require.Len(t, days(t, bundle, limited, sept(1, 30)), len(want)+1, "the convenor oversees a procedure")
	limited[0].Kinds = []procedure.Kind{"revision"}
	require.Empty(t, days(t, bundle, limited, sept(1, 30)), "and no other")
	f = sept(1, 30)
	f.Kind = "refusal"
	require.Empty(t, days(t, bundle, storetest.Everything, f))
	f.Kind = storetest.Kind
	require.Len(t, days(t, bundle, storetest.Everything, f), len(want)+1)

	for _, bad := range []record.SpellFilter{sept(2, 1), {From: sept(1, 1).From, To: sept(1, 1).From.AddDays(366)}} {
		_, err := bundle.SpellSums(t.Context(), storetest.Everything, calendar.Official(), bad)
		storetest.Refused(t, err, "filter.invalid")
	}
}

// What began more than a year before the period is counted as exactly as the rest: the database has no
// numbers for its days.
func testSpellsOld(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	s := storetest.NewScript(storetest.CaseOwn)
	s.Next = time.Date(2025, time.January, 2, 9, 0, 0, 0, calendar.Zone)
	old := s.OpenTask("review", storetest.Office, nil)
	s.SetDay(time.September, 4, 9).AnswerTask(old, "review", storetest.Office, false)
	storetest.AppendAll(t, b, s)
	sums := days(t, b, storetest.Everything, sept(1, 30))
	require.Len(t, sums, 1)
	began := calendar.Date{Year: 2025, Month: time.January, Day: 2}
	want := calendar.Official().WorkdaysBetween(began, sept(4, 4).To)
	require.Greater(t, want, 400)
	require.Equal(t, want, sums[0].Days)
}

// A return counts for the stage that asks for a correction, and not for the stage that submits it.
func testSpellsReturns(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	options := map[string][]procedure.Option{
		"review": {
			{Answer: procedure.Supplement, Then: []string{"correction"}},
			{Answer: flow.AskSupplement, Then: []string{"correction"}},
			{Answer: procedure.Accept, Then: []string{"handover"}},
		},
		"correction": {{Answer: procedure.Submit, Then: []string{"review"}}},
		"handover":   {{Answer: procedure.Missing, Then: []string{"review"}}},
	}
	s := storetest.NewScript(storetest.CaseOwn).SetDay(time.September, 1, 9)
	rounds := map[string]int{}
	answer := func(stage string, given procedure.Answer) {
		rounds[stage]++
		round := rounds[stage]
		id := fmt.Sprintf("%s.%d", s.Number, len(s.Events))
		s.Add(procedure.StageEntered, procedure.SystemEngine, "", procedure.Entered{Stage: stage, Round: round})
		s.Add(procedure.TaskOpened, procedure.SystemEngine, "",
			procedure.Opened{Task: id, Stage: stage, Round: round, Holder: storetest.Office, Options: options[stage]})
		s.Add(procedure.TaskAnswered, storetest.Officer, "",
			procedure.Answered{Task: id, Stage: stage, Round: round, Holder: storetest.Office, Answer: given})
	}
	answer("review", procedure.Supplement)
	answer("correction", procedure.Submit)
	answer("review", flow.AskSupplement)
	answer("correction", procedure.Submit)
	answer("review", procedure.Accept)
	answer("handover", procedure.Missing)
	storetest.AppendAll(t, b, s)

	returns := map[string]int{}
	for _, sum := range days(t, b, storetest.Everything, sept(1, 30)) {
		returns[sum.Stage] += sum.Returned
	}
	require.Equal(t, map[string]int{"review": 2, "correction": 0, "handover": 1}, returns)

	// Earlier releases counted every answer that leads to an earlier stage, and no other.
	want := storetest.Dump(t, b, "spells")
	storetest.Exec(t, b, "UPDATE spells SET returned = (stage <> 'review')")
	storetest.Exec(t, b, string(filetest.Read(t, "migrations/0099_counted_returns.sql")))
	storetest.SameDump(t, want, storetest.Dump(t, b, "spells"))
}

// Time spent waiting for somebody outside: for a body, and while a clock stood. Waiting for time itself
// is nobody's delay.
func testSpellsWaits(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	s := storetest.NewScript(storetest.CaseOwn)
	wait := procedure.Waiting{Wait: "w1", For: "鉴定结论", AwaitedParty: "示例鉴定机构"}
	s.SetDay(time.September, 1, 9).Add(procedure.WaitOpened, procedure.SystemEngine, "", wait)
	s.SetDay(time.September, 8, 9).Add(procedure.WaitClosed, procedure.SystemEngine, "", wait)
	again := procedure.Waiting{Wait: "w2", For: "鉴定结论", AwaitedParty: "示例鉴定机构"}
	s.SetDay(time.September, 9, 9).Add(procedure.WaitOpened, procedure.SystemEngine, "", again)
	s.SetDay(time.September, 10, 9).Add(procedure.WaitClosed, procedure.SystemEngine, "", again)

	for _, party := range []string{"时间", "业主、居民"} {
		inside := procedure.Waiting{Wait: party, For: "届满", AwaitedParty: party}
		s.Add(procedure.WaitOpened, procedure.SystemEngine, "", inside)
		s.Add(procedure.WaitClosed, procedure.SystemEngine, "", inside)
	}

	clock := procedure.Clocked{
		Clock: "approval",
		Title: "审批时限",
		Deadline: calendar.Deadline{
			Anchor:          storetest.Now,
			Rule:            calendar.Within(calendar.Workdays(15)),
			Due:             *endOf(time.September, 22),
			CalendarVersion: "2026",
		},
	}

	s.SetDay(time.September, 1, 9).Add(procedure.ClockStarted, procedure.SystemEngine, "", clock)
	for _, pause := range []struct {
		ground, waits string
		from, to      int
	}{{"review", "示例区准入办", 14, 16}, {"supplement", procedure.Applicant, 21, 24}} {
		stands := clock
		stands.Ground, stands.Wait = pause.ground, pause.waits
		s.SetDay(time.September, pause.from, 9).Add(procedure.ClockPaused, procedure.SystemEngine, "", stands)
		s.SetDay(time.September, pause.to, 9).Add(procedure.ClockResumed, procedure.SystemEngine, "", clock)
	}

	s.Add(procedure.ClockStopped, procedure.SystemEngine, "", clock)
	storetest.AppendAll(t, b, s)
	of := func(party string, days int) record.SpellSum {
		return record.SpellSum{
			What:         record.SpellWait,
			Kind:         storetest.Kind,
			Unit:         "XW-CZ",
			AwaitedParty: party,
			Days:         days,
			Count:        1,
		}
	}
	require.ElementsMatch(t, []record.SpellSum{
		of("专家评审", 2), of("示例鉴定机构", 1), of("示例鉴定机构", 5), of("申请单位（补正材料）", 3),
	}, days(t, b, storetest.Everything, sept(1, 30)))
}

// The board counts every open task once, by the column of its deadline; a cell lists what it counts.
func testBoard(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	ctx := t.Context()
	s := storetest.NewScript(storetest.CaseOwn).SetDay(time.September, 1, 9)
	overdue := s.OpenTask("a", storetest.Office, endOf(time.September, 4))
	today := s.OpenTask("b", storetest.Office, endOf(time.September, 7))
	second := s.OpenTask("c", storetest.Office, endOf(time.September, 7))
	hour := time.Date(2026, time.September, 7, 12, 0, 0, 0, calendar.Zone) // a deadline in hours
	other := s.OpenTask("d", storetest.StreetA, &hour)
	next := s.OpenTask("e", storetest.StreetA, endOf(time.September, 8))
	later := s.OpenTask("f", storetest.StreetB, endOf(time.September, 10))
	paused := s.OpenTask("g", storetest.StreetB, endOf(time.September, 8))
	undated := s.OpenTask("h", storetest.StreetB, nil)
	done := s.OpenTask("i", storetest.StreetB, endOf(time.September, 8))
	s.AnswerTask(done, "i", storetest.StreetB, false)
	s.Add(procedure.TaskRedated, procedure.SystemEngine, "", procedure.Redated{Task: paused})
	s.Add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{Task: overdue, Rung: procedure.RungRed})
	s.Add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{
		Task: second,
		Rung: procedure.RungYellow,
	})
	storetest.AppendAll(t, bundle, s)
	filter := record.DueFilter{Now: time.Date(2026, time.September, 7, 9, 0, 0, 0, calendar.Zone), Last: "2026-09-09"}
	cells, err := bundle.DueBoard(ctx, storetest.Everything, filter)
	require.NoError(t, err)
	want := []record.DueCell{
		{Unit: "XW-01", Column: "2026-09-07", Count: 1},
		{Unit: "XW-01", Column: "2026-09-08", Count: 1},
		{Unit: "XW-02", Column: "later", Count: 1},
		{Unit: "XW-02", Column: "paused", Count: 1},
		{Unit: "XW-02", Column: "undated", Count: 1},
		{Unit: "XW-BG", Column: "2026-09-07", Count: 2, Yellow: 1},
		{Unit: "XW-BG", Column: "overdue", Count: 1, Red: 1},
	}
	require.Equal(t, want, cells)
	ids := func(s record.Scope, f record.DueFilter) []string {
		page, err := bundle.DueTasks(ctx, s, f)
		require.NoError(t, err)
		var list []string
		for _, one := range page.Items {
			list = append(list, one.ID)
		}
		return list
	}
	for column, tasks := range map[string][]string{
		"overdue":    {overdue},
		"2026-09-07": {other, today, second},
		"2026-09-08": {next},
		"2026-09-09": nil,
		"later":      {later},
		"paused":     {paused},
		"undated":    {undated},
		"2026-09-10": nil, // beyond the last day: it is in «later»
	} {
		filter.Column = column
		require.Equal(t, tasks, ids(storetest.Everything, filter), column)
	}
	filter.Column, filter.Holder = "2026-09-07", "XW-BG"
	require.Equal(t, []string{today, second}, ids(storetest.Everything, filter))
	filter.Limit = 1
	page, err := bundle.DueTasks(ctx, storetest.Everything, filter)
	require.NoError(t, err)
	require.Equal(t, today, page.Items[0].ID)
	filter.After = page.Next
	require.Equal(t, []string{second}, ids(storetest.Everything, filter))
	filter.Column = "overdue"
	_, err = bundle.DueTasks(ctx, storetest.Everything, filter)
	storetest.Refused(t, err, "cursor.invalid")
	filter.Column, filter.After = "someday", ""
	_, err = bundle.DueTasks(ctx, storetest.Everything, filter)
	storetest.Refused(t, err, "filter.invalid")

	// An hour later the deadline in hours has passed, card or not.
	filter = record.DueFilter{Now: hour, Last: "2026-09-09", Unit: "XW-01"}
	cells, err = bundle.DueBoard(ctx, storetest.Everything, filter)
	require.NoError(t, err)
	require.Equal(t, []record.DueCell{
		{Unit: "XW-01", Column: "2026-09-08", Count: 1},
		{Unit: "XW-01", Column: "overdue", Count: 1},
	}, cells)

	// A street oversees itself only.
	street := record.Scope{{Paths: []string{"/T/XW/XW-02/"}}}
	filter.Unit = ""
	cells, err = bundle.DueBoard(ctx, street, filter)
	require.NoError(t, err)
	require.Equal(t, want[2:5], cells)
	filter.Column = "overdue"
	require.Empty(t, ids(street, filter))
	filter.Column = "paused"
	require.Equal(t, []string{paused}, ids(street, filter))
	filter.Unit = "XW-BG"
	require.Empty(t, ids(street, filter))
	cells, err = bundle.DueBoard(ctx, record.Scope{{Users: []string{"li"}}},
		record.DueFilter{Now: hour, Last: "2026-09-09"})
	require.NoError(t, err)
	require.Empty(t, cells)
}

// testStandings: open cases are counted, and found, by the part of the stage bar in which they are.
func testStandings(t *testing.T, b storetest.Bundle) {
	for number, segment := range map[string]string{"A": "审查", "B": "审查", "C": "公布"} {
		s := storetest.NewScript(number).Add(procedure.StageEntered, procedure.SystemEngine, "", procedure.Entered{
			Stage:   "review",
			Segment: segment,
			Round:   1,
		})
		if number == "A" {
			s.Add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{
				Task: s.Task(storetest.Office, 0),
				Rung: procedure.RungRed,
			})
		}
		_, err := b.Append(t.Context(), number, s.Events)
		require.NoError(t, err)
	}

	all := record.Scope{{Everything: true}}
	counted, err := b.Standings(t.Context(), all, storetest.Kind, storetest.Now.AddDate(0, 1, 0))
	require.NoError(t, err)
	require.ElementsMatch(t, []record.Standing{
		{Segment: "审查", Cases: 2, Red: 1, OwnRed: 1},
		{Segment: "公布", Cases: 1},
	}, counted)
	page, err := b.Cases(t.Context(), all, record.CaseFilter{Segment: "审查"})
	require.NoError(t, err)
	require.Len(t, page.Items, 2)
}

// testPositions: the open tasks and waits of open cases are listed within the scope, and cases are
// found by their numbers.
func testPositions(t *testing.T, b storetest.Bundle) {
	now := time.Date(2026, time.September, 10, 0, 0, 0, 0, time.UTC)
	late := storetest.NewScript("A")
	waiting := storetest.NewScript("B")
	closed := storetest.NewScript("C")
	late.OpenTask("review", storetest.Office, new(now.Add(-time.Hour)))
	late.OpenTask("hearing", storetest.Office, nil)
	waiting.AnswerTask(waiting.OpenTask("review", storetest.Office, nil), "review", storetest.Office, false)
	waiting.Add(procedure.WaitOpened, procedure.SystemEngine, "", procedure.Waiting{Wait: "w", What: "display"})
	closed.Add(procedure.WaitOpened, procedure.SystemEngine, "", procedure.Waiting{Wait: "w", What: "display"}).
		Ends(procedure.Completed)
	for number, s := range map[string]*storetest.Script{"A": late, "B": waiting, "C": closed} {
		_, err := b.Append(t.Context(), number, s.Events)
		require.NoError(t, err)
	}

	all := record.Scope{{Everything: true}}
	found, err := b.Positions(t.Context(), all, storetest.Kind, now)
	require.NoError(t, err)
	require.ElementsMatch(t, []record.Position{
		{Number: "A", Stage: "review", Late: true},
		{Number: "A", Stage: "hearing"},
		{Number: "B", Wait: "display"},
	}, found)

	found, err = b.Positions(t.Context(), record.Scope{{Users: []string{"nobody"}}}, storetest.Kind, now)
	require.NoError(t, err)
	require.Empty(t, found)
	for _, numbers := range [][]string{{}, {"B"}} {
		page, err := b.Cases(t.Context(), all, record.CaseFilter{Numbers: numbers})
		require.NoError(t, err)
		require.Len(t, page.Items, len(numbers))
	}
}
