package memengine

import (
	"errors"
	"fmt"
	"log/slog"
	"time"

	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/converter"
	"go.temporal.io/sdk/interceptor"
	sdklog "go.temporal.io/sdk/log"
	"go.temporal.io/sdk/testsuite"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"
)

// runTimeout is the lifetime of a run in skipped time.
const runTimeout = 100 * 365 * 24 * time.Hour

// run is one workflow run. The SDK's environment skips to its next timer whenever it is idle; a timer of ours, whose
// callback blocks, holds it between calls.
type run struct {
	engine  *Engine
	id      string
	env     *testsuite.TestWorkflowEnvironment
	timers  map[string]time.Time
	steps   chan step
	idle    chan struct{} // closed when the run has ended
	started bool
	busy    bool
	ended   bool
	holding bool // the handler of an update waits for a second one
}

// step is something done inside the environment, and the time that passes afterwards.
type step struct {
	do    func()
	delay time.Duration
}

// start runs a workflow until it waits for the first time.
func (e *Engine) start(id string, fn any, args ...any) *run {
	var suite testsuite.WorkflowTestSuite
	suite.SetLogger(sdklog.NewStructuredLogger(slog.New(slog.DiscardHandler)))
	r := &run{
		engine: e,
		id:     id,
		env:    suite.NewTestWorkflowEnvironment(),
		timers: map[string]time.Time{},
		steps:  make(chan step),
		idle:   make(chan struct{}),
	}

	r.env.SetStartTime(e.now)
	r.env.SetStartWorkflowOptions(client.StartWorkflowOptions{ID: id})
	r.env.SetWorkflowRunTimeout(runTimeout)

	// Activities run on the workflow's own goroutine, and may take as long as they like.
	r.env.SetWorkerOptions(worker.Options{
		DeadlockDetectionTimeout: time.Hour,
		Interceptors:             []interceptor.WorkerInterceptor{&outbound{run: r}},
	})
	r.env.SetOnTimerScheduledListener(func(id string, d time.Duration) { r.timers[id] = r.env.Now().Add(d) })
	r.env.SetOnTimerFiredListener(func(id string) { delete(r.timers, id) })
	r.env.SetOnTimerCanceledListener(func(id string) { delete(r.timers, id) })
	r.env.RegisterDelayedCallback(r.hold, time.Nanosecond)
	if e.runs[id] == nil {
		e.order = append(e.order, id)
	}

	e.runs[id] = r
	go func() {
		defer close(r.idle)
		r.env.ExecuteWorkflow(fn, args...)
	}()
	r.wait()
	return r
}

// hold blocks the environment until the next step.
func (r *run) hold() {
	if !r.started { // the environment looks for mocks on another goroutine first
		r.env.RegisterDelayedCallback(r.hold, time.Nanosecond)
		return
	}
	r.idle <- struct{}{}
	s, ok := <-r.steps
	if !ok { // without our timer the environment skips to its run timeout
		return
	}
	if s.do != nil {
		s.do()
	}
	r.env.RegisterDelayedCallback(r.hold, s.delay)
}

// do brings the run to the engine's time, calls f inside the environment, and waits until the workflow
// is blocked again.
func (r *run) do(f func()) {
	if behind := r.engine.now.Sub(r.env.Now()); behind > 0 {
		r.step(step{delay: behind})
	}
	r.step(step{do: f, delay: time.Nanosecond})
}

func (r *run) step(s step) {
	if r.ended {
		return
	}
	r.steps <- s
	r.wait()
}

func (r *run) wait() {
	r.busy = true
	_, alive := <-r.idle
	r.busy, r.ended = false, !alive
	r.engine.changed[r.id] = true
	if r.ended {
		r.finish()
	}
}

// finish notes a failure, or starts the next run of a workflow that continues as new.
func (r *run) finish() {
	err := r.env.GetWorkflowError()
	var next *workflow.ContinueAsNewError
	if errors.As(err, &next) {
		fn := r.engine.workflows[next.WorkflowType.Name]
		var args []any
		if args, err = decodeArguments(converter.GetDefaultDataConverter(), fn, next.Input); err == nil {
			r.engine.start(r.id, fn, args...)
		}
	}
	if err != nil {
		r.engine.faults = append(r.engine.faults, Fault{Workflow: r.id, Err: withStack(err)})
	}
}

func withStack(err error) error {
	var panicked interface{ StackTrace() string }
	if errors.As(err, &panicked) {
		return fmt.Errorf("%w\n%s", err, panicked.StackTrace())
	}
	return err
}

// stop ends the run without letting it do anything more.
func (r *run) stop() {
	if r.ended {
		return
	}
	r.ended = true
	close(r.steps)
	<-r.idle
}
