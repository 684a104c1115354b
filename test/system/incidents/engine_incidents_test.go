package incidents

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/interceptor"
	sdkworker "go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/embedded"
	"gongzhi/internal/engine"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/system/systemtest"
	"gongzhi/worker"
)

// faults keeps notes as the store does.
type faults struct {
	mu    sync.Mutex
	notes map[string]record.Fault
}

func (f *faults) NoteFault(_ context.Context, n record.Fault) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.notes[n.Case] = n
	return nil
}

func (f *faults) ClearFault(_ context.Context, number, _, _ string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.notes, number)
	return nil
}

func (f *faults) of(number string) (record.Fault, bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	n, ok := f.notes[number]
	return n, ok
}

// ill is a workflow whose code and activity can be broken and mended from outside, as a deployment would.
type ill struct{ panics, fails atomic.Bool }

func (x *ill) step(ctx workflow.Context) error {
	ctx = workflow.WithActivityOptions(ctx, workflow.ActivityOptions{StartToCloseTimeout: 5 * time.Second})
	if err := workflow.ExecuteActivity(ctx, "write").Get(ctx, nil); err != nil {
		return err
	}
	workflow.GetSignalChannel(ctx, "go").Receive(ctx, nil)
	if x.panics.Load() {
		panic("a step that cannot be taken")
	}
	return nil
}

func (x *ill) write(context.Context) error {
	if x.fails.Load() {
		return errors.New("disk full")
	}
	return nil
}

// looksWell: each kind of work is asked for by this process, and the engine says what it is. Of a namespace that is not
// there it says so in words.
func looksWell(t *testing.T, c client.Client, insp *engine.Inspector) {
	t.Helper()
	var lanes []engine.Lane
	systemtest.Eventually(t, "both kinds of work are asked for", systemtest.SettleLimit, func() bool {
		var err error
		lanes, err = insp.QueueStats(t.Context(), engine.TaskQueue)
		return err == nil && len(lanes) == 2 && lanes[0].Kind == "workflow" && lanes[1].Kind == "activity" &&
			len(lanes[0].Pollers) > 0 && len(lanes[1].Pollers) > 0
	})

	for _, l := range lanes {
		require.True(t, strings.HasPrefix(l.Pollers[0].Identity, strconv.Itoa(os.Getpid())+"@"), l.Pollers[0].Identity)
		require.WithinDuration(t, time.Now(), l.Pollers[0].Seen, systemtest.SettleLimit)
	}
	version, err := insp.Version(t.Context())
	require.NoError(t, err)
	require.Regexp(t, `^\d+\.\d+\.\d+`, version)

	kept, err := insp.Retention(t.Context())
	require.NoError(t, err)
	require.Equal(t, embedded.DefaultRetention, kept)
	absent := engine.NewInspector(c, "absent")
	var said *procedure.Error
	_, err = absent.QueueStats(t.Context(), engine.TaskQueue)
	require.ErrorAs(t, err, &said)
	require.Contains(t, said.Message, "无命名空间 absent")
}

// TestTheMachineSaysWhatStandsStill breaks each thing for real, sees the engine say so, mends it with the remedy,
// and sees it gone.
func TestTheMachineSaysWhatStandsStill(t *testing.T) {
	t.Parallel()
	eng := systemtest.StartEngine(t, t.TempDir(), nil)
	thisClient := systemtest.DialEngine(t, eng)
	insp := engine.NewInspector(thisClient, eng.Namespace())
	by := record.RepairRequest{Actor: procedure.Actor{User: "ops.bai"}, Reason: "已修复", ID: "a-request"}

	// No worker: work lies in the queue, and nobody has ever asked for it.
	begin := func(number string) {
		_, err := thisClient.ExecuteWorkflow(t.Context(), client.StartWorkflowOptions{
			ID:        "case:" + number,
			TaskQueue: engine.TaskQueue,
		}, "ill")
		require.NoError(t, err)
	}
	begin("waits")
	systemtest.Eventually(t, "work lies in the queue", systemtest.SettleLimit, func() bool {
		q, err := insp.Queue(t.Context(), engine.TaskQueue, "办件")
		return err == nil && q.Seen == nil && q.Backlog == 1 && q.Oldest > 0
	})

	patient, notes := &ill{}, &faults{notes: map[string]record.Fault{}}
	w := sdkworker.New(thisClient, engine.TaskQueue, sdkworker.Options{
		Interceptors: []interceptor.WorkerInterceptor{
			worker.NewFaultRecorder(notes, time.Now, slog.New(slog.DiscardHandler)),
		},
	})
	w.RegisterWorkflowWithOptions(patient.step, workflow.RegisterOptions{Name: "ill"})
	w.RegisterActivityWithOptions(patient.write, activity.RegisterOptions{Name: "write"})
	require.NoError(t, w.Start())
	t.Cleanup(w.Stop)
	systemtest.Eventually(t, "a worker asks for work", systemtest.SettleLimit, func() bool {
		q, err := insp.Queue(t.Context(), engine.TaskQueue, "办件")
		return err == nil && q.Seen != nil && q.Workers > 0 && q.Backlog == 0
	})
	looksWell(t, thisClient, insp)

	// An activity fails again and again: its worker notes it, the engine says when it will be tried
	// next; held, it is not.
	patient.fails.Store(true)
	begin("retries")
	systemtest.Eventually(t, "the failing activity is noted", systemtest.SettleLimit, func() bool {
		n, ok := notes.of("retries")
		return ok && n.Attempt >= 3
	})
	n, _ := notes.of("retries")
	require.Equal(t, "write", n.Type)
	require.Contains(t, n.Error, "disk full")
	in, ok, err := insp.Inside(t.Context(), "retries")
	require.NoError(t, err)
	require.True(t, ok)
	require.Len(t, in.Pending, 1)
	require.Contains(t, in.Pending[0].Error, "disk full")
	require.NoError(t, insp.Hold(t.Context(), "retries", by))
	systemtest.Eventually(t, "the activity is held", systemtest.SettleLimit, func() bool {
		in, _, err := insp.Inside(t.Context(), "retries")
		return err == nil && len(in.Pending) == 1 && in.Pending[0].State == "paused"
	})
	patient.fails.Store(false)
	require.NoError(t, insp.Retry(t.Context(), "retries", by))
	systemtest.Eventually(t, "the activity has ended", systemtest.SettleLimit, func() bool {
		in, _, err := insp.Inside(t.Context(), "retries")
		return err == nil && len(in.Pending) == 0
	})
	require.ErrorContains(t, insp.Retry(t.Context(), "retries", by), "machine.idle")

	// Workflow code fails: the engine marks it, and the step is taken again once the code is mended.
	require.ErrorContains(t, insp.Rewind(t.Context(), "waits", by), "machine.sound")
	patient.panics.Store(true)
	require.NoError(t, thisClient.SignalWorkflow(t.Context(), "case:waits", "", "go", nil))
	systemtest.Eventually(t, "the failing code is marked", systemtest.SettleLimit, func() bool {
		p, err := insp.Problems(t.Context())
		return err == nil && len(p) == 1 && p[0].Case == "waits" && p[0].Cause != "unknown"
	})
	in, _, err = insp.Inside(t.Context(), "waits")
	require.NoError(t, err)
	require.Contains(t, in.Failing, "a step that cannot be taken")
	open, err := insp.Open(t.Context())
	require.NoError(t, err)
	require.Equal(t, int64(2), open)
	var listed []string
	require.NoError(t, insp.EachOpen(t.Context(), func(o record.Opened) { listed = append(listed, o.Case) }))
	require.ElementsMatch(t, []string{"waits", "retries"}, listed)
	// Nothing is left to take again once the engine has tried by itself: so it is asked for while the code still fails.
	systemtest.Eventually(t, "the step is taken again", systemtest.SettleLimit, func() bool {
		return insp.Rewind(t.Context(), "waits", by) == nil
	})
	patient.panics.Store(false)
	require.NoError(t, thisClient.GetWorkflow(t.Context(), "case:waits", "").Get(t.Context(), nil))
	systemtest.Eventually(t, "the mark is gone", systemtest.SettleLimit, func() bool {
		p, err := insp.Problems(t.Context())
		return err == nil && len(p) == 0
	})
	_, ok, err = insp.Inside(t.Context(), "nowhere")
	require.NoError(t, err)
	require.False(t, ok)
}
