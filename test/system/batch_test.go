package system

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"

	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/server/opsapi"
	"gongzhi/test/pgtest"
)

func (w *town) batch(t *testing.T, id string) opsapi.BatchView {
	t.Helper()
	var b opsapi.BatchView
	w.as(t, "ops.bai").get(t, "/batches/"+id, &b)
	return b
}

func (w *town) items(t *testing.T, id, state string) []ops.BatchItem {
	t.Helper()
	var page record.Page[ops.BatchItem]
	w.as(t, "ops.bai").get(t, "/batches/"+id+"/items?limit=200&state="+state, &page)
	return page.Items
}

func (w *town) decideBatch(t *testing.T, id, what string, version int64) opsapi.BatchView {
	t.Helper()
	var b opsapi.BatchView
	w.as(t, "ops.bai").post(t, "/batches/"+id+"/"+what, map[string]any{"version": version}, &b)
	return b
}

// urged counts who urged a case, by person.
func (w *town) urged(t *testing.T, number string) map[string]int {
	t.Helper()
	by := map[string]int{}
	for _, e := range w.events(t, number) {
		if e.Type == procedure.TaskUrged {
			by[e.Actor.User]++
		}
	}
	return by
}

// TestABatchIsKilledAndGoesOn: a batch is stopped and resumed, its program is killed in the middle of it, and it goes
// on by itself afterwards: no case is urged twice and none is left out, what has moved on is skipped with the reason,
// and each result is that of the record.
func TestABatchIsKilledAndGoesOn(t *testing.T) {
	t.Parallel()
	const n = 60
	dir := t.TempDir()
	program, town := startDemo(t, nil, dir)
	var numbers []string
	for i := range n {
		numbers = append(numbers,
			town.file(t, "tjj.sun", admission.Kind, application(fmt.Sprintf("批量的一件之 %d", i), "0101")))
	}
	other := town.file(t, "tjj.sun", admission.Kind, application("不在其中", "0101"))
	for _, number := range append(numbers, other) {
		town.task(t, number, "formal-review", "office.qian")
	}
	var b opsapi.BatchView
	order := map[string]any{
		"cases":  map[string]any{"kind": admission.Kind, "stage": "formal-review", "text": "批量的一件"},
		"remedy": "urge",
		"reason": "月底前办结",
	}
	town.as(t, "ops.bai").post(t, "/batches", order, &b)
	require.Equal(t, ops.BatchCounts{Total: n, Planned: n}, b.Counts)
	require.Contains(t, town.items(t, b.ID, "planned")[0].Plan, "催办：「形式审查」，现由")
	require.Empty(t, town.urged(t, numbers[0]), "it was a dry run")
	town.answer(t, "office.qian", numbers[n-1], "formal-review", procedure.Accept, "")

	// Stopped, it stands still; resumed, it goes on.
	b = town.decideBatch(t, b.ID, "run", b.Version)
	eventually(t, "some are done", settleLimit, func() bool { return town.batch(t, b.ID).Counts.Done >= 3 })
	b = town.decideBatch(t, b.ID, "stop", b.Version)
	for range 3 { // takes longer than several cases of the batch
		other = town.file(t, "tjj.sun", admission.Kind, application("不在其中", "0101"))
		town.task(t, other, "formal-review", "office.qian")
	}
	stood := town.batch(t, b.ID)
	require.LessOrEqual(t, stood.Counts.Done, b.Counts.Done+1,
		"the case whose turn it was comes to its end, and no other begins")
	require.Positive(t, stood.Counts.Planned, "it was over before it was stopped")
	b = town.decideBatch(t, b.ID, "resume", b.Version)
	eventually(t, "it goes on", settleLimit, func() bool {
		return town.batch(t, b.ID).Counts.Done >= stood.Counts.Done+5
	})
	program.kill()

	program, town = town.restart(t, dir)
	found := town.batch(t, b.ID)
	t.Logf("killed with %+v", found.Counts)
	require.Positive(t, found.Counts.Planned, "it was over before the program died: the test proves nothing")
	eventually(t, "each has its result", 2*sweepLimit, func() bool {
		return town.batch(t, b.ID).State == ops.BatchDone
	})
	done := town.batch(t, b.ID)
	require.Equal(t, ops.BatchCounts{Total: n, Done: n - 1, Skipped: 1}, done.Counts)
	require.Len(t, town.items(t, b.ID, "skipped"), 1)
	require.Equal(t, numbers[n-1], town.items(t, b.ID, "skipped")[0].Number)
	require.NotEmpty(t, town.items(t, b.ID, "skipped")[0].Text)
	for _, number := range numbers[:n-1] {
		require.Equal(t, map[string]int{"ops.bai": 1}, town.urged(t, number), number)
	}
	require.Empty(t, town.urged(t, numbers[n-1]))
	require.Empty(t, town.urged(t, other), "it came after the batch was made")
	program.stopCleanly(t)
	wholeAndRebuilt(t, dir)
}

// testABatchThatEndsCases waits for a second person, and goes on where a case has ended meanwhile.
func testABatchThatEndsCases(t *testing.T, w *town) {
	var numbers []string
	for i := range 3 {
		number := w.file(t, "tjj.sun", admission.Kind, application(fmt.Sprintf("要终止的一件之 %d", i), "0101"))
		w.task(t, number, "formal-review", "office.qian")
		numbers = append(numbers, number)
	}

	var b opsapi.BatchView
	w.as(t, "ops.bai").post(t, "/batches", map[string]any{
		"cases":  map[string]any{"text": "要终止的一件"},
		"remedy": "terminate",
		"reason": "区划调整",
	}, &b)

	refused := w.as(t, "ops.bai").do(t, request{
		Method: "POST",
		Path:   "/batches/" + b.ID + "/run",
		Body:   map[string]any{"version": b.Version},
	})
	require.Equal(t, http.StatusConflict, refused.Status)
	require.True(t, refused.says(ops.CodeBatchUnconfirmed), "%s", refused)

	w.as(t, "dc.hua").post(t, "/batches/"+b.ID+"/confirm", map[string]any{"version": b.Version, "reason": "文件已核对"}, &b)
	got := w.as(t, "ops.bai").post(t, "/cases/"+numbers[0]+"/actions", map[string]any{
		"action":  "terminate",
		"opinion": "先行终止",
	}, nil)
	require.Equal(t, http.StatusOK, got.Status, "%s", got)

	b = w.decideBatch(t, b.ID, "run", b.Version)
	eventually(t, "each has its result", sweepLimit, func() bool { return w.batch(t, b.ID).State == ops.BatchDone })
	require.Equal(t, ops.BatchCounts{Total: 3, Done: 2, Skipped: 1}, w.batch(t, b.ID).Counts)
	require.Equal(t, "办件已结束，无法继续操作。", w.items(t, b.ID, "skipped")[0].Text)
	for _, number := range numbers[1:] {
		require.Equal(t, procedure.Terminated, w.look(t, number).Case.State)
		last := w.events(t, number)
		end := last[len(last)-1]
		require.Equal(t, procedure.CaseClosed, end.Type)
		require.Equal(t, "ops.bai", end.Actor.User)
		var c procedure.Closed
		require.NoError(t, json.Unmarshal(end.Data, &c))
	}
}

// TestARehearsalAsksLittle: what a rehearsal asks the database for grows by a few statements a case, and by no more
// than the case needs to be checked as it is when the remedy is used.
func TestARehearsalAsksLittle(t *testing.T) {
	t.Parallel()
	w, _, spans := traced(t, pgtest.Schema(t))
	file := func(title string, n int) {
		for i := range n {
			number := w.file(t, "tjj.sun", admission.Kind, application(fmt.Sprintf("%s %d", title, i), "0101"))
			w.task(t, number, "formal-review", "office.qian")
		}
	}

	file("少数", 2)
	file("多数", 12)

	// statements counts how often each text was sent to the database.
	statements := func(title string, order map[string]any) map[string]int {
		spans.Reset()
		order["cases"], order["reason"] = map[string]any{"text": title}, "预演"
		require.Equal(t, http.StatusOK, w.as(t, "ops.bai").post(t, "/batches", order, nil).Status)
		var all tracetest.SpanStubs
		eventually(t, "the trace is whole", settleLimit, func() bool {
			all = trace(spans.GetSpans(), "POST /batches")
			return whole(all)
		})

		sent := map[string]int{}
		for _, s := range all {
			for _, a := range s.Attributes {
				if a.Key == "db.query.text" {
					sent[a.Value.AsString()]++
				}
			}
		}

		require.NotEmpty(t, sent)
		return sent
	}

	for name, x := range map[string]struct {
		order map[string]any
		each  int
	}{
		"a task: those of the case, and the case":             {map[string]any{"remedy": "urge"}, 2},
		"a clock besides":                                     {map[string]any{"remedy": "extend", "days": 1}, 3},
		"the case with its clocks, and what it has displayed": {map[string]any{"remedy": "suspend"}, 3},
		"a person besides: in the post, no party, and any namesake": {
			map[string]any{"remedy": "reassign", "target": to("office.xu", "XW-SGB")},
			7,
		},
	} {
		few, many := statements("少数", x.order), statements("多数", x.order)
		each := 0
		for text, n := range many {
			// Units and accounts are read anew now and then, however many cases there are: less than once
			// for each of the ten.
			each += (n - few[text] + 5) / 10
		}
		require.Equal(t, x.each, each, "%s: %v for 2 cases, %v for 12", name, few, many)
	}
}

// TestABatchJudgesAsItsRehearsal: the worker acts on an election that waits for the objections to its roll, as the
// server has said it would.
func TestABatchJudgesAsItsRehearsal(t *testing.T) {
	t.Parallel()
	_, w := demonstration(t)
	s, day := newScript(), civil("2026-11-08")
	s.election("election", chaosheng, day)
	s.play(t, w, day.AddDays(-18).Start())
	w.jump(t, day.AddDays(-18).Start())
	number := s.numbers["election"]
	w.task(t, number, "decision", chaosheng.organiser)

	var b opsapi.BatchView
	w.as(t, "ops.bai").post(t, "/batches", fields{
		"cases":  fields{"kind": "election", "stage": "decision"},
		"remedy": "copy",
		"reason": "请关注申诉",
		"target": fields{"unit": "XW-DC", "role": procedure.Supervision},
	}, &b)
	require.Equal(t, ops.BatchCounts{Total: 1, Planned: 1}, b.Counts)
	w.decideBatch(t, b.ID, "run", b.Version)
	eventually(t, "the batch has run", settleLimit, func() bool { return w.batch(t, b.ID).Counts.Planned == 0 })
	require.Empty(t, w.items(t, b.ID, "skipped"))
	require.Equal(t, ops.BatchCounts{Total: 1, Done: 1}, w.batch(t, b.ID).Counts)
}
