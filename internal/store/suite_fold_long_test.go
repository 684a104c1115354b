package store_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/storetest"
)

// periodicScript is the record of a case in which several lanes report to one office, period after period.
type periodicScript struct{ *storetest.Script }

// open waits for the end of a period and opens its task.
func (s periodicScript) open(lane string, round int) string {
	clock := procedure.Clocked{Clock: fmt.Sprintf("%s#%d", lane, round)}
	s.Add(procedure.WaitOpened, procedure.SystemEngine, "", procedure.Waiting{Wait: clock.Clock, Outside: true})
	s.Add(procedure.WaitClosed, procedure.SystemEngine, "", procedure.Waiting{Wait: clock.Clock})
	s.Add(procedure.StageEntered, procedure.SystemEngine, "", procedure.Entered{Stage: "review", Round: round})
	s.Add(procedure.ClockStarted, procedure.SystemEngine, "", clock)
	id := fmt.Sprintf("%s.%d", s.Number, len(s.Events)+1)

	s.Add(procedure.TaskOpened, procedure.SystemEngine, "", procedure.Opened{
		Task:   id,
		Stage:  "review",
		Round:  round,
		Lane:   lane,
		Holder: storetest.Office,
		Clock:  clock.Clock,
	})
	return id
}

// report is open with the task's answer.
func (s periodicScript) report(lane string, round int, by procedure.Actor) string {
	id := s.open(lane, round)
	s.Add(procedure.TaskAnswered, by, "", procedure.Answered{
		Task:   id,
		Stage:  "review",
		Round:  round,
		Answer: procedure.Agree,
	})

	s.Add(procedure.ClockStopped, procedure.SystemEngine, "", procedure.Clocked{
		Clock: fmt.Sprintf("%s#%d", lane, round),
	})

	s.Add(procedure.StageLeft, procedure.SystemEngine, "", procedure.Left{
		Stage:  "review",
		Round:  round,
		Answer: procedure.Agree,
	})
	return id
}

// testFoldLong follows a case past the length at which appends read only its current rows.
func testFoldLong(t *testing.T, bundle storetest.Bundle) {
	const rounds = 140
	script := periodicScript{storetest.NewScript("XW-ZR-2026-001")}
	stored := 0
	appendNew := func(atOnce int) {
		for events := range slices.Chunk(script.Events[stored:], atOnce) {
			_, err := bundle.Append(t.Context(), script.Number, events)
			require.NoError(t, err)
		}
		stored = len(script.Events)
	}
	currentTasks := func() (ids []string) {
		desk, err := bundle.CurrentDesk(t.Context(), storetest.Everything, script.Number)
		require.NoError(t, err)
		for _, task := range desk.Tasks {
			ids = append(ids, task.ID)
		}
		return ids
	}
	colleague := storetest.Officer
	colleague.User = "colleague"
	byColleague := script.report("1.1", 1, colleague)
	slowAnswered := script.report("1.2", 1, storetest.Officer)
	slowOpen := script.open("1.2", 2)
	first := script.report("1.1", 2, storetest.Officer)
	script.report("1.1", 3, storetest.Officer)
	appendNew(100)
	require.Len(t, currentTasks(), 5, "nothing is superseded in a short case")
	hasSuperseded := func(n int) bool {
		has, err := bundle.HasSupersededTasks(t.Context(), script.Number, n)
		require.NoError(t, err)
		return has
	}
	require.False(t, hasSuperseded(1))

	var sameLane string
	var newLanes []string
	for round := 4; round <= rounds; round++ {
		sameLane = script.report("1.1", round, storetest.Officer)
		newLanes = append(newLanes, script.report(fmt.Sprintf("2.%d", round), round, storetest.Officer))
		if round == rounds-2 {
			appendNew(100)
		}
	}
	appendNew(1)
	last := len(newLanes) - 1
	require.Equal(t, []string{
		byColleague, slowAnswered, slowOpen, newLanes[last-1], sameLane, newLanes[last],
	}, currentTasks())
	whole, err := bundle.CaseDesk(t.Context(), storetest.Everything, script.Number)
	require.NoError(t, err)
	require.Len(t, whole.Tasks, 5+2*(rounds-3))
	require.Len(t, whole.Superseded, len(whole.Tasks)-6)
	require.Equal(t, first, whole.Tasks[whole.Superseded[0]].ID)
	require.True(t, hasSuperseded(len(whole.Superseded)))
	require.False(t, hasSuperseded(len(whole.Superseded)+1))
	currentClocks := func(named ...string) []string {
		clocks, err := bundle.CurrentDeadlines(t.Context(), script.Number, named)
		require.NoError(t, err)
		return slicex.Map(clocks, func(d record.Deadline) string { return d.Clock })
	}
	require.Equal(t, []string{"1.2#2"}, currentClocks(), "only one clock runs")
	require.Equal(t, []string{"1.1#1", "1.2#2", "1.1#9"}, currentClocks("1.1#9", "", "1.2#2", "1.1#1"))

	sizes, err := bundle.CaseSizes(t.Context(), int64(stored))
	require.NoError(t, err)
	require.Equal(t, []record.CaseSize{
		{Opened: record.Opened{Case: script.Number, Since: script.Events[stored-1].At.UTC()}},
	}, sizes)
	sizes, err = bundle.CaseSizes(t.Context(), int64(stored+1))
	require.NoError(t, err)
	require.Empty(t, sizes)

	// Events may name rows that are not current.
	script.Add(procedure.TaskReopened, storetest.Officer, "", procedure.Tasked{Task: first})
	script.Add(procedure.ClockPaused, procedure.SystemEngine, "", procedure.Clocked{Clock: "1.2#2"})
	script.Add(procedure.TaskRead, storetest.Officer, "", procedure.Tasked{Task: slowOpen})
	appendNew(1)
	kase, err := bundle.Case(t.Context(), storetest.Everything, script.Number)
	require.NoError(t, err)
	require.Equal(t, 2, kase.OpenTasks)
	require.True(t, kase.Paused)
	clocks, err := bundle.ClockDeadlines(t.Context(), script.Number, "1.2#2")
	require.NoError(t, err)
	require.Len(t, clocks, 1)
	require.Equal(t, "paused", clocks[0].State)
	require.Equal(t, []string{"1.2#2"}, currentClocks(), "a paused clock has not stopped")

	script.Add(procedure.TaskAnswered, storetest.Officer, "", procedure.Answered{
		Task:   slowOpen,
		Stage:  "review",
		Round:  2,
		Answer: procedure.Agree,
		Amends: &procedure.Amends{Title: "改了名称"},
	})
	appendNew(1)
	tasks, err := bundle.CaseTasks(t.Context(), script.Number)
	require.NoError(t, err)
	require.False(t, slices.ContainsFunc(tasks, func(task record.Task) bool { return task.CaseTitle != "改了名称" }))
	requireRebuildKeeps(t, bundle, everyTable...)
}
