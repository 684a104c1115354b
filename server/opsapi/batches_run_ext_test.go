package opsapi_test

import (
	"errors"
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
)

// A case that has moved on, or cannot be done any more, is skipped with the sentence of its own refusal, and
// leaves no draft behind.
func TestBatch_MovedOn(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.CloseCase(servertest.SampleNumber, procedure.Completed)
	tasks := addCases(w, 4)
	c := w.As("operator")
	b := w.Decide(c, w.Make(c, urgeAll), "run")
	w.AgreeTask(tasks[0], "member")
	refused := procedure.Conflictf("task.closed", "刚刚办结")
	w.OnSend = func(c record.Command) error {
		if c.Task == tasks[1] {
			return refused
		}
		return nil
	}
	w.Exec("DELETE FROM case_areas WHERE case_number = 'XW-ZR-2026-016'") // out of sight
	carry(w, b)
	items := itemsOf(w, c, b)
	require.Equal(t, []ops.ItemState{ops.ItemSkipped, ops.ItemSkipped, ops.ItemSkipped, ops.ItemDone},
		[]ops.ItemState{items[0].State, items[1].State, items[2].State, items[3].State})
	for _, it := range items {
		require.NotEmpty(t, it.Text)
		require.Equal(t, procedure.FullStop(it.Text), it.Text)
	}
	require.Equal(t, "刚刚办结。", items[1].Text)
	require.Equal(t, record.CommandRefused, w.Commands()[w.Sent[0].ID].State)
	require.Zero(t, w.Rows("drafts"))

	// Of a case as a whole: the tasks that were open are not those that are open now.
	body := `{"cases":{"text":"第"},"remedy":"copy","reason":"请协调","target":{"unit":"XW-01","role":"street.office"}}`
	b = w.Decide(c, w.Make(c, body), "run")
	w.AgreeTask(tasks[3], "member")
	carry(w, b)
	items = itemsOf(w, c, b)
	require.Contains(t, items[len(items)-1].Text, "有新进展")
	require.Equal(t, ops.ItemDone, items[0].State, "the control: what has not moved is done")
}

// A case that does not answer holds up no other; it is asked again under the same id until its fate is known.
func TestBatch_NoAnswer(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	addCases(w, 2)
	c := w.As("operator")
	b := w.Decide(c, w.Make(c, urgeAll), "run")
	silent := "XW-ZR-2026-015"

	w.OnSend = func(c record.Command) error {
		if c.Case == silent {
			return errors.New("no answer")
		}
		return nil
	}

	carry(w, b)
	require.Equal(t, 1, servertest.Read[opsapi.BatchView](t, c.Do(http.MethodGet, "/batches/"+b.ID, nil)).Counts.Sent)
	carry(w, b)
	carry(w, b)
	now := servertest.Read[opsapi.BatchView](t, c.Do(http.MethodGet, "/batches/"+b.ID, nil))
	require.Equal(t, ops.BatchCounts{Total: 3, Sent: 1, Done: 2}, now.Counts)
	require.Equal(t, ops.BatchRunning, now.State, "it does not end before each has its result")

	silent = ""
	carry(w, b)
	now = servertest.Read[opsapi.BatchView](t, c.Do(http.MethodGet, "/batches/"+b.ID, nil))
	require.Equal(t, ops.BatchCounts{Total: 3, Done: 3}, now.Counts)
	require.Equal(t, ops.BatchDone, now.State)
	require.Len(t, w.Commands(), 3, "one command a case, however often it was sent")
}

// Whoever died after the command and before its result is found again by the id of the command: it is not done again,
// and it is not taken for one that cannot be done any more.
func TestBatch_DiedBetween(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("operator")
	b := w.Decide(c, w.Make(c, urgeAll), "run")
	carry(w, b)
	require.Len(t, w.Sent, 1)
	w.Exec("UPDATE batch_items SET state = 'planned'")
	w.Exec("UPDATE batches SET state = 'running', body = json_set(body, '$.state', 'running')")
	w.AgreeTask(w.TaskID, "member")
	carry(w, b)
	require.Equal(t, ops.ItemDone, itemsOf(w, c, b)[0].State)
	require.Len(t, w.Sent, 1)
}

// Stop lets nothing else begin; resume goes on with what is left, in the name of whoever resumes it.
func TestBatch_StopResume(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	addCases(w, 4)
	c := w.As("operator")
	b := w.Decide(c, w.Make(c, urgeAll), "run")
	more, _, err := w.App.Ops.RunItems(t.Context(), b.ID, 2, func() bool { return true })
	require.NoError(t, err)
	require.True(t, more)
	stopped := w.Decide(c, b, "stop")
	carry(w, b)
	require.Len(t, w.Sent, 2)
	servertest.RefusedWith(t,
		c.Do(http.MethodPost, "/batches/"+b.ID+"/run", fmt.Sprintf(`{"version":%d}`, stopped.Version)),
		http.StatusConflict,
		ops.CodeBatchState,
	)
	p := servertest.RefusedWith(t, c.Do(http.MethodPost, "/batches/"+b.ID+"/resume", `{"version":1}`),
		http.StatusConflict, ops.CodeBatchStale)
	require.Contains(t, p.Detail, "示例-冯九已于9月21日（周一） 10:00停止执行")

	w.Hires("second", "示例-又一", "XW", procedure.Operator)
	b = w.Decide(w.As("second"), stopped, "resume")
	require.Equal(t, "示例-又一", b.RunnerName)
	carry(w, b)
	require.Len(t, w.Sent, 5)
	require.Equal(t, "second", w.Sent[4].Actor.User)
	require.Equal(t, "operator", w.Sent[0].Actor.User)
	var what []string
	for _, e := range servertest.Read[opsapi.BatchView](t, c.Do(http.MethodGet, "/batches/"+b.ID, nil)).History {
		what = append(what, e.What)
	}
	require.Equal(t, []string{ops.BatchMade, ops.BatchRun, ops.BatchStop, ops.BatchResume, ops.BatchEnd}, what)
}

// Whoever has lost the post does nothing any more: the batch stops, and says why.
func TestBatch_RunnerGone(t *testing.T) {
	t.Parallel()
	for name, lose := range map[string]func(w *servertest.World){
		"disabled": func(w *servertest.World) { w.Shuts("operator") },
		"no post":  func(w *servertest.World) { w.Leaves("operator") },
		"another role": func(w *servertest.World) {
			require.NoError(t, w.SavePost(t.Context(), servertest.Post("operator", "XW", procedure.Auditor)))
		},
	} {
		w := servertest.New(t)
		c := w.As("operator")
		b := w.Decide(c, w.Make(c, urgeAll), "run")
		lose(w)
		w.App.Access.InvalidateCache()
		carry(w, b)
		require.Empty(t, w.Sent, name)
		now := servertest.Read[opsapi.BatchView](t, w.As("auditor").Do(http.MethodGet, "/batches/"+b.ID, nil))
		require.Equal(t, ops.BatchStopped, now.State, name)
		require.Contains(t, now.Why, "已不在原岗位", name)
	}
}

// The engine that cannot be told now is told by housekeeping: the batch runs, as is on record.
func TestBatch_EngineAway(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("operator")
	b := w.Make(c, urgeAll)
	w.Inspector.Away = errors.New("no engine")
	require.Equal(t, ops.BatchRunning, w.Decide(c, b, "run").State)

	// The same request again makes the same batch.
	key := servertest.NewKey()
	one := servertest.Read[opsapi.BatchView](t, c.Keyed(key, http.MethodPost, "/batches", urgeAll))
	require.Equal(t, one.ID,
		servertest.Read[opsapi.BatchView](t, c.Keyed(key, http.MethodPost, "/batches", urgeAll)).ID)
	require.Equal(t, 2, w.Rows("batches"))
}
