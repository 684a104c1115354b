package store_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

var (
	projections = []string{
		"cases", "case_holders", "case_areas", "tasks", "copies", "stages", "deadlines", "waits", "spells", "notices",
		"list_versions", "list_items", "register_entries", "case_words", "case_form_units", "alterations",
	}
	everyTable = append([]string{
		"chains", "events", "changes", "new_changes", "feed", "commands", "filings", "copy_reads", "counters", "outbox",
	}, projections...)
)

func testFold(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	script := storetest.Full("XW-ZR-2026-001")
	storetest.AppendAll(t, bundle, script)
	ctx := t.Context()
	desk, err := bundle.CaseDesk(ctx, storetest.Everything, script.Number)
	require.NoError(t, err)
	closed := script.Events[len(script.Events)-1].At
	due := script.Events[23].At.AddDate(0, 0, 3)
	require.Equal(t, record.Case{
		Number:        script.Number,
		Kind:          storetest.Kind,
		KindName:      "社区工作准入",
		Version:       1,
		Title:         "养老服务\t统计表进社区 𠮷",
		State:         procedure.Completed,
		Result:        "执行期满，办结。",
		District:      "XW",
		Unit:          "XW-CZ",
		UnitName:      "示例区财政局",
		Initiator:     "sun",
		InitiatorName: "示例-孙一",
		InitiatorRole: "department.officer",
		Segment:       "执行",
		StartedAt:     storetest.Now.UTC(),
		ClosedAt:      &closed,
		ChangedAt:     closed,
		Seq:           int64(len(script.Events)),
		NextDue:       &due,
		NextDay:       "2026-09-05",
		NextTitle:     "形式审查",
		NextWho:       "石板桥街道办事处",
		OpenTasks:     1,
	}, desk.Case)
	c, err := bundle.Case(ctx, storetest.Everything, script.Number)
	require.NoError(t, err)
	require.Equal(t, desk.Case, c)

	tasks, err := bundle.CaseTasks(ctx, script.Number)
	require.NoError(t, err)
	require.Equal(t, tasks, desk.Tasks)
	require.Len(t, tasks, 3)
	a := tasks[0]
	require.Equal(t, record.TaskDone, a.State)
	require.Equal(t, storetest.Office, a.Holder)
	require.Nil(t, a.Owner)
	require.Equal(t, "示例-王五 代 示例-李四", a.ActorName)
	require.Equal(t, "示例区政府", func() string { return storetest.Bureau.Title() }())
	require.Equal(t, 2, a.Reminded)
	require.Equal(t, 1, a.Urged)
	require.Equal(t, "社区工作准入", a.KindName)
	require.Equal(t, record.TaskClosed, tasks[1].State)
	require.Equal(t, "由他人办理", tasks[1].WhyClosed)
	require.Equal(t, record.TaskOpen, tasks[2].State)

	require.Len(t, desk.Stages, 1)
	require.Equal(t, "同意 1", desk.Stages[0].Text)
	deadlines, err := bundle.CaseDeadlines(ctx, script.Number)
	require.NoError(t, err)
	require.Len(t, deadlines, 1)
	require.Equal(t, "stopped", deadlines[0].State)
	require.NotNil(t, deadlines[0].Stopped)
	require.Equal(t, 15, deadlines[0].Deadline.Rule.Period.N)
	waits, err := bundle.CaseWaits(ctx, script.Number)
	require.NoError(t, err)
	require.Len(t, waits, 2)
	require.NotNil(t, waits[0].Closed)
	require.Nil(t, waits[1].Closed)
	open, err := bundle.OpenWaits(ctx, []string{script.Number, "XW-ZR-2026-999"})
	require.NoError(t, err)
	require.Equal(t, waits[1:], open)
	copies, err := bundle.CaseCopies(ctx, script.Number)
	require.NoError(t, err)
	require.Len(t, copies, 1)
	require.Equal(t, "示例-区长", copies[0].ReadBy)
	notices, err := bundle.CaseNotices(ctx, script.Number)
	require.NoError(t, err)
	require.Len(t, notices, 1)
	lists, err := bundle.Lists(ctx, "XW")
	require.NoError(t, err)
	require.Len(t, lists, 1)
	require.Equal(t, script.Number, lists[0].Case)
}

func testRebuild(t *testing.T, b storetest.Bundle) {
	require.NoError(t, b.ImportList(t.Context(), record.ListVersion{
		District:  "XW",
		Version:   "2026.1",
		Published: storetest.Now,
		Items:     []procedure.ListItem{{No: "A-1", Title: "一"}},
	}))

	c := newAnswer("cmd-1", "XW-ZR-2026-002", storetest.Officer, "同意")
	storetest.Submit(t, b, c)
	second := storetest.NewScript(c.Case)
	second.Add(procedure.TaskAnswered, storetest.Officer, c.ID, storetest.Answered(second.Task(storetest.Office, 2)))
	storetest.AppendAll(t, b, storetest.Full("XW-ZR-2026-001"))
	storetest.AppendAll(t, b, second)
	before := storetest.Dump(t, b, everyTable...)
	require.True(t, slices.ContainsFunc(before, func(row string) bool {
		return strings.Contains(row, `"opinion":"同意"`)
	}))

	report, err := b.Rebuild(t.Context())
	require.NoError(t, err)
	require.EqualValues(t, 2, report.Cases)
	storetest.SameDump(t, before, storetest.Dump(t, b, everyTable...))
}

// testRebuildRepairs is the control of testRebuild: a wrong projection does not survive it.
func testRebuildRepairs(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	storetest.AppendAll(t, b, storetest.Full("XW-ZR-2026-001"))
	before := storetest.Dump(t, b, everyTable...)
	for _, table := range projections {
		if table == "list_items" {
			continue // has no published rows
		}
		storetest.Exec(t, b, "DELETE FROM "+table)
	}
	require.NotEqual(t, before, storetest.Dump(t, b, everyTable...))
	rebuild(t, b)
	storetest.Exec(t, b, "UPDATE tasks SET card = 'red', body = '{}'")
	rebuild(t, b)
	storetest.SameDump(t, before, storetest.Dump(t, b, everyTable...))
}

// testFoldOneByOne: how events are cut into batches makes no difference to any row.
func testFoldOneByOne(t *testing.T, b storetest.Bundle) {
	s := storetest.Full("XW-ZR-2026-001")
	for _, e := range s.Events {
		_, err := b.Append(t.Context(), s.Number, []procedure.Event{e})
		require.NoError(t, err)
	}
	requireRebuildKeeps(t, b, everyTable...)
}

func testFoldDelegate(t *testing.T, b storetest.Bundle) {
	s := storetest.NewScript("XW-ZR-2026-001")
	id := s.Task(storetest.Office, 3)
	s.Add(procedure.TaskRead, storetest.Officer, "", procedure.Tasked{Task: id})

	s.Add(procedure.TaskMoved, storetest.Officer, "", procedure.Moved{
		Task:   id,
		How:    procedure.ActDelegate,
		Holder: storetest.Helper,
	})

	storetest.AppendAll(t, b, s)
	task, err := b.Task(t.Context(), storetest.Everything, id)
	require.NoError(t, err)
	require.Equal(t, storetest.Helper, task.Holder)
	require.Equal(t, &storetest.Office, task.Owner)
	require.Nil(t, task.ReadAt, "the helper has not read it")

	s.Add(procedure.TaskMoved, storetest.Officer, "", procedure.Moved{
		Task:   id,
		How:    procedure.ActAnswer,
		Holder: storetest.Office,
	})

	storetest.AppendAll(t, b, s)
	task, err = b.Task(t.Context(), storetest.Everything, id)
	require.NoError(t, err)
	require.Equal(t, storetest.Office, task.Holder)
	require.Nil(t, task.Owner)

	s.Add(procedure.TaskMoved, storetest.Officer, "", procedure.Moved{
		Task:   id,
		How:    procedure.ActTransfer,
		Holder: storetest.StreetA,
	})

	storetest.AppendAll(t, b, s)
	task, err = b.Task(t.Context(), storetest.Everything, id)
	require.NoError(t, err)
	require.Equal(t, storetest.StreetA, task.Holder)
	require.Nil(t, task.Owner, "the giver of a 转办 is out")
}

// A case that is being completed (补正) has an open task without a date while its clock stands: it is paused,
// not without a date.
func testFoldCompletion(t *testing.T, b storetest.Bundle) {
	s := storetest.NewScript("XW-ZR-2026-001")
	clock := procedure.Clocked{Clock: "acceptance", Title: "受理"}
	s.Add(procedure.ClockStarted, procedure.SystemEngine, "", clock)
	first := s.Task(storetest.Office, 9)
	s.Add(procedure.TaskAnswered, storetest.Officer, "", procedure.Answered{Task: first, Answer: procedure.Supplement})

	look := func() record.Case {
		t.Helper()
		storetest.AppendAll(t, b, s)
		c, err := b.Case(t.Context(), storetest.Everything, s.Number)
		require.NoError(t, err)
		return c
	}

	s.Add(procedure.TaskOpened, procedure.SystemEngine, "", procedure.Opened{
		Task:   s.Number + ".5",
		Stage:  "correction",
		Title:  "补正",
		Holder: storetest.Bureau,
	})
	require.False(t, look().Paused, "the clock runs")

	s.Add(procedure.ClockPaused, procedure.SystemEngine, "", clock)
	require.True(t, look().Paused)
	s.Add(procedure.ClockResumed, procedure.SystemEngine, "", clock)
	require.False(t, look().Paused)
}

func testFoldCards(t *testing.T, b storetest.Bundle) {
	s := storetest.NewScript("XW-ZR-2026-001")
	first, second := s.Task(storetest.Office, 9), s.Task(storetest.StreetA, 3)
	look := func() record.Case {
		t.Helper()
		storetest.AppendAll(t, b, s)
		c, err := b.Case(t.Context(), storetest.Everything, s.Number)
		require.NoError(t, err)
		return c
	}

	c := look()
	require.Equal(t, 2, c.OpenTasks)
	require.Equal(t, storetest.StreetA.Title(), c.NextWho, "the nearest deadline")
	require.Empty(t, c.Card)
	remind := func(task string, rung procedure.Rung) {
		s.Add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{Task: task, Rung: rung})
	}
	remind(first, procedure.RungEarly)
	require.Empty(t, look().Card)

	remind(first, procedure.RungYellow)
	require.Equal(t, "yellow", look().Card)
	remind(second, procedure.RungRed)
	require.Equal(t, "red", look().Card)
	remind(second, procedure.RungDue)
	require.Equal(t, "red", look().Card, "a card never gets paler by a reminder")

	s.Add(procedure.TaskRedated, procedure.SystemEngine, "", procedure.Redated{Task: second})
	c = look()
	require.True(t, c.Paused)
	require.Equal(t, "yellow", c.Card)
	require.Equal(t, storetest.Office.Title(), c.NextWho, "a clock that stands is due last")

	late := s.Next.Add(-time.Hour * 48)
	s.Add(procedure.TaskRedated, procedure.SystemEngine, "", procedure.Redated{
		Task: second,
		Due:  &late,
		Day:  "2026-08-30",
	})
	require.False(t, look().Paused)

	s.Add(procedure.TaskUnmanned, procedure.SystemEngine, "", procedure.Tasked{Task: second})
	require.True(t, look().Unmanned)
	s.Add(procedure.TaskRead, storetest.Officer, "", procedure.Tasked{Task: second})
	require.False(t, look().Unmanned, "who opens it holds the post")
	s.Add(procedure.TaskUnmanned, procedure.SystemEngine, "", procedure.Tasked{Task: second})
	require.True(t, look().Unmanned)

	s.Add(procedure.TaskClosed, procedure.SystemEngine, "", procedure.Dropped{Task: second, Why: "减签"})
	s.Add(procedure.TaskAnswered, storetest.Officer, "", storetest.Answered(first))
	c = look()
	require.Zero(t, c.OpenTasks)
	require.Empty(t, c.Card)
	require.False(t, c.Unmanned)
	require.Nil(t, c.NextDue)
}

func rebuild(t *testing.T, b storetest.Bundle) {
	t.Helper()
	_, err := b.Rebuild(t.Context())
	require.NoError(t, err)
}

// requireRebuildKeeps requires that a rebuild changes no row of some tables.
func requireRebuildKeeps(t *testing.T, b storetest.Bundle, tables ...string) {
	t.Helper()
	before := storetest.Dump(t, b, tables...)
	rebuild(t, b)
	storetest.SameDump(t, before, storetest.Dump(t, b, tables...))
}

// testNobodyToAsk covers a post that is vacant until its task lapses, and a late holder who is the
// stage's own superior.
func testNobodyToAsk(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	s := storetest.NewScript("XW-ZR-2026-001")
	vacant, late := s.Task(storetest.Office, 1), s.Task(storetest.Bureau, 1)
	s.Add(procedure.TaskUnmanned, procedure.SystemEngine, "", procedure.Tasked{Task: vacant})
	s.Add(procedure.TaskClosed, procedure.SystemClock, "", procedure.Dropped{Task: vacant, Cause: procedure.DropSilent})

	s.Add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{
		Task: late,
		Rung: procedure.RungEscalate,
		To:   &storetest.Bureau,
	})

	storetest.AppendAll(t, b, s)
	tasks, err := b.CaseTasks(t.Context(), s.Number)
	require.NoError(t, err)
	require.True(t, tasks[0].Unmanned)
	require.Empty(t, tasks[1].Escalated)
}
