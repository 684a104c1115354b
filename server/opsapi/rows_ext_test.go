package opsapi_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
)

func TestMonitor_TickedRowsShowTheirRemedy(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.AgreeTask(w.TaskID, "member")
	overdue := servertest.SampleTask()
	overdue.Due, overdue.Day = new(w.Now.AddDate(0, 0, -7)), ""
	swept := w.OpenTask(w.FileCase(servertest.SampleCase()), overdue)
	w.OpenTask(w.FileCase(servertest.SampleCase()), overdue)
	blocked := addCases(w, 1)[0]
	w.Stuck(ops.Overdue, "XW-CZ", swept)
	w.Stuck(ops.Unmanned, "XW-CZ", blocked)
	w.Stuck(ops.Overdue, "HC")
	c := w.As("operator")
	read := func(query string) opsapi.Monitor {
		return servertest.Read[opsapi.Monitor](t, c.Do(http.MethodGet, "/ops/rows"+query, nil))
	}

	table := read("")
	require.Len(t, table.Rows, 3, "nothing of another district")
	require.Equal(t, 2, table.LateCases)
	vacant := table.Rows[0]
	first := table.Rows[1]
	unswept := table.Rows[2]
	require.False(t, vacant.Late)
	require.Equal(t, []ops.Remedy{ops.Reassign, ops.Escalate}, vacant.Remedies)
	require.Equal(t, swept, first.Task)
	require.NotEmpty(t, first.Awaited.People)
	require.Empty(t, unswept.Incident)

	for query, want := range map[string]int{
		"?kind=unread": 2, "?kind=unmanned": 1, "?pile=admission/review": 2, "?unit=XW": 3, "?unit=XW-01": 0,
		"?unit=none": 0, "?case=" + first.Case: 1, "?text=" + first.Case: 1, "?state=resolved": 0,
	} {
		filtered := read(query)
		require.Len(t, filtered.Rows, want, query)
		require.Equal(t, 2, filtered.LateCases, query)
	}

	urge := func(a, b opsapi.MonitorRow) string {
		return fmt.Sprintf(`{"rows":[{"case":%q,"task":%q},{"case":%q,"task":%q}],"remedy":"urge","reason":"来电"}`,
			a.Case, a.Task, b.Case, b.Task)
	}
	unlisted := opsapi.MonitorRow{Row: ops.Row{Case: first.Case, Task: w.TaskID}}
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/batches", urge(vacant, unlisted)), http.StatusConflict,
		"batch.empty")

	batch := w.Make(c, urge(vacant, unswept))
	require.Equal(t, ops.BatchCounts{Total: 1, Planned: 1}, batch.Counts, "nobody can be urged in a vacant post")
	require.Nil(t, read("").Rows[2].Last, "a preview does nothing")

	carry(w, w.Decide(c, batch, "run"))
	table = read("")
	require.Nil(t, table.Rows[1].Last)
	require.Equal(t, "催办", table.Rows[2].Last.Label)
}
