package store_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/reports/indicators"
	"gongzhi/internal/store/storetest"
)

// inMonth asks about a unit in one month of 2026, on the 20th of September.
func inMonth(unit string, month time.Month) indicators.Question {
	return indicators.Question{
		District: "XW",
		Unit:     unit,
		Now:      storetest.Now.AddDate(0, 0, 19),
		Period:   indicators.Period{First: calendar.Date{Year: 2026, Month: month, Day: 1}, Months: 1},
	}
}

// behind says in a line each what a source looks at, and proves that its tally, and its two lists, are
// of exactly these.
func behind(t *testing.T, b storetest.Bundle, s record.Scope, src indicators.Source, q indicators.Question) []string {
	t.Helper()
	list := func(counts *bool) (lines []string) {
		items := storetest.AllPages(t, func(after string) (record.Page[indicators.Item], error) {
			return b.IndicatorItems(t.Context(), s, src, q, indicators.Listing{Counts: counts, Limit: 2, After: after})
		})
		for _, i := range items {
			require.NotEmpty(t, i.Title)
			require.True(t, counts == nil || *counts == i.Counts)
			lines = append(lines, fmt.Sprint(i.Day[5:], " ", i.Unit, " ", i.Note, " ", i.Counts))
		}
		return lines
	}

	whole, part := list(nil), list(new(true))
	require.Len(t, list(new(false)), len(whole)-len(part))
	tally, err := b.IndicatorTally(t.Context(), s, src, q)
	require.NoError(t, err)
	require.Equal(t, indicators.Tally{Part: len(part), Whole: len(whole)}, tally)
	return whole
}

var (
	osmanthus   = procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector}
	otherStreet = record.Scope{{Paths: []string{"/T/XW/XW-02/"}}}
)

func testIndicatorCases(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	n := 0
	file := func(kind procedure.Kind, unit string) *storetest.Script {
		n++
		return storetest.File(t, b.Store, kind, "XW", unit, storetest.Now.AddDate(0, -1, n), `{}`)
	}
	storetest.AppendAll(t, b, file(storetest.Kind, "0101").SetDay(time.August, 31, 23).Ends(procedure.Completed))
	storetest.AppendAll(t, b, file(storetest.Kind, "0101").SetDay(time.September, 1, 0).Ends(procedure.Completed))
	storetest.AppendAll(t, b, file(storetest.Kind, "0101").SetDay(time.September, 30, 23).Ends(procedure.Withdrawn))
	storetest.AppendAll(t, b, file(storetest.Kind, "0101").SetDay(time.October, 1, 0).Ends(procedure.Completed))
	storetest.AppendAll(t, b, file(otherKind, "0101").SetDay(time.September, 2, 9).Ends(procedure.Completed))
	open := file(storetest.Kind, "0101").SetDay(time.September, 2, 9)
	open.Task(storetest.Office, 3)
	storetest.AppendAll(t, b, open)
	// The street files it, one community works on it twice, and another is only told.
	shared := file(storetest.Kind, "XW-01").SetDay(time.September, 3, 9)
	for range 2 {
		shared.AnswerTask(shared.OpenTask("do", osmanthus, nil), "do", osmanthus, false)
	}
	shared.Add(procedure.CaseCopied, storetest.Officer, "", procedure.Copied{
		Copy: "c",
		To:   procedure.Holder{Unit: "0201", Role: procedure.CommunityDirector},
	})
	storetest.AppendAll(t, b, shared.Ends(procedure.Completed))

	src := indicators.Source{Way: indicators.Cases, Kind: storetest.Kind}
	want := []string{"09-30 0101 已撤销 false", "09-03 XW-01 已办结 true", "09-01 0101 已办结 true"}
	for _, unit := range []string{"0101", "XW-01", "XW"} {
		require.Equal(t, want, behind(t, b, storetest.Everything, src, inMonth(unit, time.September)), unit)
	}
	require.Empty(t, behind(t, b, storetest.Everything, src, inMonth("0201", time.September)))
	require.Empty(t, behind(t, b, otherStreet, src, inMonth("XW", time.September)))
	require.Equal(t, want,
		behind(t, b, record.Scope{{Paths: []string{"/T/XW/XW-01/0101/"}}}, src, inMonth("XW", time.September)))

	isInUse := func(src indicators.Source, month time.Month) bool {
		is, err := b.IsSourceInUse(t.Context(), src, inMonth("0201", month))
		require.NoError(t, err)
		return is
	}
	require.True(t, isInUse(src, time.September), "by another unit of the district")
	require.False(t, isInUse(src, time.July))
	require.False(t, isInUse(indicators.Source{Way: indicators.Rows, Register: "需求清单"}, time.September))
}

func testIndicatorTimely(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	s := storetest.NewScript(storetest.CaseOwn)
	open := func(day int, h procedure.Holder, due *time.Time) string {
		return s.SetDay(time.September, day, 9).OpenTask("办理", h, due)
	}
	s.AnswerTask(open(1, osmanthus, endOf(time.September, 2)), "办理", osmanthus, false)
	late := open(2, osmanthus, endOf(time.September, 2))
	s.SetDay(time.September, 4, 9).AnswerTask(late, "办理", osmanthus, true)
	s.Add(procedure.TaskClosed, procedure.SystemClock, "", procedure.Dropped{
		Task:  open(5, osmanthus, endOf(time.September, 5)),
		Cause: procedure.DropSilent,
		Why:   procedure.WhySilent,
	})
	paused := open(6, osmanthus, endOf(time.September, 7))
	s.AnswerTask(open(7, storetest.StreetB, endOf(time.September, 9)), "办理", storetest.StreetB, false)
	// Not looked at: what is not due yet, what has no deadline, and what was dropped in time.
	open(8, osmanthus, endOf(time.September, 25))
	s.AnswerTask(open(9, osmanthus, nil), "办理", osmanthus, false)
	s.Add(procedure.TaskClosed, procedure.SystemEngine, "", procedure.Dropped{
		Task: open(10, osmanthus, endOf(time.September, 11)),
		Why:  "办件已撤销",
	})
	// No way out of being late: the next month, a pause, handing the task on, or withdrawing the case.
	open(11, osmanthus, endOf(time.August, 31))
	s.Add(procedure.TaskRedated, procedure.SystemEngine, "", procedure.Redated{Task: paused})
	handed, dropped := open(12, osmanthus, endOf(time.September, 12)), open(13, osmanthus, endOf(time.September, 13))
	s.SetDay(time.September, 14, 9).Add(procedure.TaskMoved, storetest.Officer, "", procedure.Moved{
		Task:   handed,
		How:    procedure.ActTransfer,
		Holder: storetest.StreetB,
		Late:   true,
	})
	s.SetDay(time.September, 15, 9).AnswerTask(handed, "办理", storetest.StreetB, false)
	s.Add(procedure.TaskClosed, procedure.SystemEngine, "", procedure.Dropped{Task: dropped, Why: "办件已撤销"})
	storetest.AppendAll(t, b, s)

	src := indicators.Source{Way: indicators.Timely, Kind: storetest.Kind}
	require.Equal(t, []string{
		"09-15 0101 办理：超期未办（待办已关闭） false", "09-14 0101 办理：超期后转出 false",
		"09-07 0101 办理：超期未办 false", "09-05 0101 办理：逾期未反馈 false", "09-04 0101 办理：超期办理 false", "09-01 0101 办理：按期办理 true",
		"08-31 0101 办理：超期未办 false",
	}, behind(t, b, storetest.Everything, src, inMonth("XW-01", time.September)))
	require.Equal(t, []string{"08-31 0101 办理：超期未办 false"},
		behind(t, b, storetest.Everything, src, inMonth("XW", time.August)))
	require.Equal(t, []string{
		"09-15 XW-02 办理：按期办理 true",
		"09-07 XW-02 办理：按期办理 true",
	}, behind(t, b, otherStreet, src, inMonth("XW", time.September)))
	src.Kind = otherKind
	require.Empty(t, behind(t, b, storetest.Everything, src, inMonth("XW", time.September)))
}

func testIndicatorAnswers(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	file := func(day int) *storetest.Script {
		return storetest.File(t, bundle.Store, storetest.Kind, "XW", "0101", storetest.Now.AddDate(0, 0, day-1), `{}`)
	}
	again := file(1)
	advised := file(2)
	several := file(3)
	back := file(5)
	again.Says("callback", 9, storetest.StreetA, "", "unsolved")
	again.Says("callback", 10, storetest.StreetA, "", "satisfied")
	advised.Says("callback", 1, storetest.StreetA, "before", "satisfied")
	advised.Says("callback", 1, storetest.StreetA, "", "unsolved")
	advised.Says("other", 2, storetest.StreetA, "", "satisfied")
	several.Says("callback", 1, storetest.StreetA, "", "explained")
	several.Says("callback", 1, storetest.Office, "", "satisfied")
	back.Add(procedure.TaskReopened, storetest.Officer, "", procedure.Tasked{
		Task: back.Says("callback", 1, storetest.StreetA, "", "satisfied"),
	})
	for _, s := range []*storetest.Script{again, advised, several, back} {
		storetest.AppendAll(t, bundle, s)
	}
	src := indicators.Source{
		Way:     indicators.Answers,
		Kind:    storetest.Kind,
		Stage:   "callback",
		Answers: []procedure.Answer{"satisfied", "explained"},
	}
	require.Equal(t,
		[]string{
			"09-03 0101 回访：satisfied true",
			"09-03 0101 回访：explained true",
			"09-02 0101 回访：unsolved false",
			"09-01 0101 回访：satisfied true",
		},
		behind(t, bundle, storetest.Everything, src, inMonth("0101", time.September)),
		"of the community, although the street has asked",
	)
	require.Empty(t, behind(t, bundle, storetest.Everything, src, inMonth("0101", time.October)))
	require.Empty(t, behind(t, bundle, otherStreet, src, inMonth("XW", time.September)))
	src.Answers, src.Except = []procedure.Answer{"explained"}, []procedure.Answer{"satisfied"}
	require.Equal(t,
		[]string{"09-03 0101 回访：explained true", "09-02 0101 回访：unsolved false"},
		behind(t, bundle, storetest.Everything, src, inMonth("0101", time.September)),
		"no earlier round stands in for an answer that is left out",
	)

	// An overdue case that owes the answer is in the whole, once. One that is within its time, or has its
	// answer, is not added.
	overdue := file(6)
	waiting := file(7)
	settled := file(8)
	overdue.SetDay(time.September, 9, 9).OpenTask("办理", osmanthus, endOf(time.September, 10))
	overdue.SetDay(time.September, 9, 10).OpenTask("办理", osmanthus, endOf(time.September, 11))
	waiting.SetDay(time.September, 9, 9).OpenTask("办理", osmanthus, endOf(time.October, 25))
	settled.Says("callback", 1, storetest.StreetA, "", "satisfied")
	settled.SetDay(time.September, 9, 9).OpenTask("归档", osmanthus, endOf(time.September, 10))
	for _, s := range []*storetest.Script{overdue, waiting, settled} {
		storetest.AppendAll(t, bundle, s)
	}
	const owed = "09-10 0101 办理：超期未办 false"
	require.Equal(t, []string{owed, "09-03 0101 回访：explained true", "09-02 0101 回访：unsolved false"},
		behind(t, bundle, storetest.Everything, src, inMonth("0101", time.September)))
	october := inMonth("0101", time.October)
	require.Empty(t, behind(t, bundle, storetest.Everything, src, october), "it has not begun")
	october.Now = october.Now.AddDate(0, 1, 0)
	require.Equal(t, []string{owed}, behind(t, bundle, storetest.Everything, src, october))
	require.Empty(t, behind(t, bundle, otherStreet, src, inMonth("XW", time.September)))

	// Another unit's late task is not the community's failure. The total period is.
	elsewhere, total := file(9), file(10)
	elsewhere.SetDay(time.September, 9, 9).OpenTask("派单", storetest.Office, endOf(time.September, 10))
	total.SetDay(time.September, 9, 9).OpenTask("派单", storetest.Office, endOf(time.October, 25))
	for s, clock := range map[*storetest.Script]string{elsewhere: "派单#1", total: "total"} {
		s.Add(procedure.ClockStarted, procedure.SystemEngine, "", procedure.Clocked{
			Clock:    clock,
			Deadline: calendar.Deadline{Anchor: storetest.Now, Due: *endOf(time.September, 11)},
		})
		storetest.AppendAll(t, bundle, s)
	}
	october.Now = storetest.Now.AddDate(0, 1, 9)
	require.Equal(t, []string{"09-11 0101 派单：超过全程时限，尚未办结 false", owed},
		behind(t, bundle, storetest.Everything, src, october))
	anew := calendar.Deadline{Anchor: *endOf(time.September, 14), Due: *endOf(time.December, 25)}
	total.SetDay(time.September, 15, 9).Add(procedure.ClockStarted, procedure.SystemEngine, "",
		procedure.Clocked{Clock: "total", Deadline: anew})
	storetest.AppendAll(t, bundle, total)
	require.Equal(t, []string{owed}, behind(t, bundle, storetest.Everything, src, october),
		"a period that has started anew is in time")

	// A report that was filed in the wrong community counts for the right one.
	moved := storetest.File(t, bundle.Store, storetest.Kind, "XW", "XW", storetest.Now, `{}`)
	moved.Add(procedure.TaskAnswered, storetest.Officer, "", procedure.Answered{
		Task:   moved.OpenTask("更正", osmanthus, nil),
		Stage:  "更正",
		Round:  1,
		Holder: osmanthus,
		Amends: &procedure.Amends{Version: 2, Title: "路灯", Community: "0201"},
	})
	moved.AnswerTask(moved.OpenTask("办理", storetest.StreetB, nil), "办理", storetest.StreetB, false)
	moved.Says("again", 1, storetest.Office, "", "explained")
	storetest.AppendAll(t, bundle, moved)
	src.Stage, src.Kind = "again", storetest.Kind
	require.NotContains(t, behind(t, bundle, storetest.Everything, src, inMonth("0101", time.September)),
		"09-01 XW 回访：explained true")
	require.Contains(t, behind(t, bundle, storetest.Everything, src, inMonth("XW-02", time.September)),
		"09-01 XW 回访：explained true")

	// A call back does not count once the resident has reopened the case.
	for day, answer := range map[int]procedure.Answer{12: "explained", 13: "satisfied"} {
		s := file(day)
		task := procedure.Opened{
			Task:    s.Number + ".2",
			Stage:   "ask",
			Title:   "回访",
			Round:   1,
			Holder:  storetest.StreetA,
			Options: []procedure.Option{{Resident: "满意"}},
		}

		s.Add(procedure.TaskOpened, procedure.SystemEngine, "", task)
		s.Add(procedure.TaskAnswered, storetest.Officer, "", procedure.Answered{
			Task:   task.Task,
			Stage:  "ask",
			Round:  1,
			Holder: storetest.StreetA,
			Answer: answer,
			Label:  string(answer),
		})

		storetest.AppendAll(t, bundle, s)
		src.Stage = "ask"
		reopened := fmt.Sprintf("09-%d 0101 回访：办结后居民要求重办 false", day)
		require.NotContains(t, behind(t, bundle, storetest.Everything, src, inMonth("0101", time.September)), reopened)
		again := storetest.Filing("again/" + s.Number)
		again.Command.Filing.Follows, again.Command.Filing.Most = s.Number, 1
		_, _, err := bundle.Store.StartCase(t.Context(), again)
		require.NoError(t, err)
		require.Contains(t, behind(t, bundle, storetest.Everything, src, inMonth("0101", time.September)), reopened)
	}
}

// Rows count as they stood at the end of the period: what happens later changes no score.
func testIndicatorRows(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	enter(t, b, "XW", "0101", 1, "结对中", `{"name":"医院"}`)
	enter(t, b, "XW", "0101", 2, "", `{"name":"医院"}`)
	enter(t, b, "XW", "0101", 35, "已解除", `{"name":"医院"}`)
	enter(t, b, "XW", "0101", 36, "结对中", `{"name":"小学"}`)
	enter(t, b, "XW", "0201", 3, "", `{"name":"银行"}`)
	src := indicators.Source{Way: indicators.Rows, Register: storetest.Partners, State: "结对中"}
	require.Empty(t, behind(t, b, storetest.Everything, src, inMonth("XW", time.August)))
	require.Equal(t, []string{"09-03 0201  false", "09-02 0101 结对中 true"},
		behind(t, b, storetest.Everything, src, inMonth("XW", time.September)))
	require.Equal(t, []string{"10-06 0101 结对中 true", "10-05 0101 已解除 false"},
		behind(t, b, storetest.Everything, src, inMonth("XW-01", time.October)))
	src.State = ""
	require.Equal(t, []string{"09-03 0201  true"}, behind(t, b, otherStreet, src, inMonth("XW", time.October)))
}

// Of those who change the same version at once, one does, and that is on record.
func testIndicatorSheet(t *testing.T, b storetest.Bundle) {
	ctx := record.WithAuditActor(t.Context(), record.AuditActor{By: storetest.Officer, At: storetest.Now})
	district := record.Unit{Code: "XW", Name: "示例区", Path: "/T/XW/"}
	for version := range int64(2) {
		errs := storetest.Race(4, func(i int) error {
			sheet, err := b.Scorecard(ctx, "XW")
			if err != nil {
				return err
			}
			sheet.Version, sheet.Systems[0].Indicators[0].Weight = version, 50+i
			return b.SaveScorecard(ctx, district, sheet, nil)
		})
		winners := storetest.Winners(t, errs, indicators.CodeMoved)
		require.Len(t, winners, 1)
		sheet, err := b.Scorecard(ctx, "XW")
		require.NoError(t, err)
		require.Equal(t, version+1, sheet.Version)
		require.EqualValues(t, 50+winners[0], sheet.Systems[0].Indicators[0].Weight)
	}

	require.Len(t, storetest.Dump(t, b, "deeds"), 2)
	other, err := b.Scorecard(ctx, "LH")
	require.NoError(t, err)
	require.Equal(t, indicators.Default("LH"), other)
}
