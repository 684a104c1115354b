package incidents

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/server/opsapi"
	"gongzhi/test/pgtest"
	"gongzhi/test/system/released"
	"gongzhi/test/system/systemtest"
)

// urged counts who urged a case, by person.
func urged(t *testing.T, w *systemtest.Town, number string) map[string]int {
	t.Helper()
	by := map[string]int{}
	for _, e := range w.Events(t, number) {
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
	program, town := systemtest.StartDemo(t, nil, dir)
	var numbers []string
	for i := range n {
		numbers = append(numbers,
			town.File(t, "tjj.sun", admission.Kind, systemtest.Application(fmt.Sprintf("批量的一件之 %d", i), "0101")))
	}
	other := town.File(t, "tjj.sun", admission.Kind, systemtest.Application("不在其中", "0101"))
	for _, number := range append(numbers, other) {
		town.Task(t, number, "formal-review", "office.qian")
	}
	var b opsapi.BatchView
	order := map[string]any{
		"cases":  map[string]any{"kind": admission.Kind, "stage": "formal-review", "text": "批量的一件"},
		"remedy": "urge",
		"reason": "月底前办结",
	}
	town.As(t, "ops.bai").Post(t, "/batches", order, &b)
	require.Equal(t, ops.BatchCounts{Total: n, Planned: n}, b.Counts)
	require.Contains(t, town.BatchItems(t, b.ID, "planned")[0].Plan, "催办：「形式审查」，现由")
	require.Empty(t, urged(t, town, numbers[0]), "it was a dry run")
	town.Answer(t, "office.qian", numbers[n-1], "formal-review", procedure.Accept, "")

	// Stopped, it stands still; resumed, it goes on.
	b = town.DecideBatch(t, b.ID, "run", b.Version)
	systemtest.Eventually(t, "some are done", systemtest.SettleLimit,
		func() bool { return town.Batch(t, b.ID).Counts.Done >= 3 })
	b = town.DecideBatch(t, b.ID, "stop", b.Version)
	for range 3 { // takes longer than several cases of the batch
		other = town.File(t, "tjj.sun", admission.Kind, systemtest.Application("不在其中", "0101"))
		town.Task(t, other, "formal-review", "office.qian")
	}
	stood := town.Batch(t, b.ID)
	require.LessOrEqual(t, stood.Counts.Done, b.Counts.Done+1,
		"the case whose turn it was comes to its end, and no other begins")
	require.Positive(t, stood.Counts.Planned, "it was over before it was stopped")
	b = town.DecideBatch(t, b.ID, "resume", b.Version)
	systemtest.Eventually(t, "it goes on", systemtest.SettleLimit, func() bool {
		return town.Batch(t, b.ID).Counts.Done >= stood.Counts.Done+5
	})
	program.Kill()

	program, town = town.Restart(t, dir)
	found := town.Batch(t, b.ID)
	t.Logf("killed with %+v", found.Counts)
	require.Positive(t, found.Counts.Planned, "it was over before the program died: the test proves nothing")
	systemtest.Eventually(t, "each has its result", 2*systemtest.SweepLimit, func() bool {
		return town.Batch(t, b.ID).State == ops.BatchDone
	})
	done := town.Batch(t, b.ID)
	require.Equal(t, ops.BatchCounts{Total: n, Done: n - 1, Skipped: 1}, done.Counts)
	require.Len(t, town.BatchItems(t, b.ID, "skipped"), 1)
	require.Equal(t, numbers[n-1], town.BatchItems(t, b.ID, "skipped")[0].Number)
	require.NotEmpty(t, town.BatchItems(t, b.ID, "skipped")[0].Text)
	for _, number := range numbers[:n-1] {
		require.Equal(t, map[string]int{"ops.bai": 1}, urged(t, town, number), number)
	}
	require.Empty(t, urged(t, town, numbers[n-1]))
	require.Empty(t, urged(t, town, other), "it came after the batch was made")
	program.StopCleanly(t)
	systemtest.WholeAndRebuilt(t, dir)
}

// TestARehearsalAsksLittle: what a rehearsal asks the database for grows by a few statements a case, and by no more
// than the case needs to be checked as it is when the remedy is used.
func TestARehearsalAsksLittle(t *testing.T) {
	t.Parallel()
	w, _, spans := traced(t, pgtest.Schema(t))
	file := func(title string, n int) {
		for i := range n {
			number := w.File(t, "tjj.sun", admission.Kind,
				systemtest.Application(fmt.Sprintf("%s %d", title, i), "0101"))
			w.Task(t, number, "formal-review", "office.qian")
		}
	}

	file("少数", 2)
	file("多数", 12)

	// statements counts how often each text was sent to the database.
	statements := func(title string, order map[string]any) map[string]int {
		spans.Reset()
		order["cases"], order["reason"] = map[string]any{"text": title}, "预演"
		require.Equal(t, http.StatusOK, w.As(t, "ops.bai").Post(t, "/batches", order, nil).Status)
		var all tracetest.SpanStubs
		systemtest.Eventually(t, "the trace is whole", systemtest.SettleLimit, func() bool {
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
			map[string]any{"remedy": "reassign", "target": systemtest.Recipient("office.xu", "XW-SGB")},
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

// TestABatchJudgesAsItsRehearsal: the worker acts on an election whose task has a condition that only its intake can
// judge, as the server has said it would.
func TestABatchJudgesAsItsRehearsal(t *testing.T) {
	t.Parallel()
	_, w := systemtest.Demonstration(t)
	s, day := released.NewScript(), released.Civil("2026-11-08")
	s.Election("election", released.Chaosheng, day)
	s.Play(t, w, day.Start())
	w.Jump(t, day.Start().Add(20*time.Hour))
	number := s.Numbers["election"]
	w.Task(t, number, "count", released.Chaosheng.Organiser)

	var b opsapi.BatchView
	w.As(t, "ops.bai").Post(t, "/batches", fields{
		"cases":  fields{"kind": "election", "stage": "count"},
		"remedy": "copy",
		"reason": "请关注计票",
		"target": fields{"unit": "XW-DC", "role": procedure.Supervision},
	}, &b)
	require.Equal(t, ops.BatchCounts{Total: 1, Planned: 1}, b.Counts)
	w.DecideBatch(t, b.ID, "run", b.Version)
	systemtest.Eventually(t, "the batch has run", systemtest.SettleLimit,
		func() bool { return w.Batch(t, b.ID).Counts.Planned == 0 })
	require.Empty(t, w.BatchItems(t, b.ID, "skipped"))
	require.Equal(t, ops.BatchCounts{Total: 1, Done: 1}, w.Batch(t, b.ID).Counts)
}
