//go:build record

package workflowtest

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/api/enums/v1"
	historypb "go.temporal.io/api/history/v1"
	"go.temporal.io/api/temporalproto"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/converter"
	sdklog "go.temporal.io/sdk/log"
	"go.temporal.io/sdk/worker"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/embedded"
	"gongzhi/internal/procedure"
)

var Release = flag.String("release", Unreleased, "the release whose code this is: the folder that gets the histories")

// scriptsAtOnce is how many scripts are played at the same time. They mostly wait for the engine.
const scriptsAtOnce = 16

// Record plays scripts on a real engine and keeps their histories, which Check then replays. It never
// replaces a history. Without a flag it records the scripts that have no history in their version of the steps, into
// the folder "unreleased":
//
//	make histories
//
// In the checkout of a release, it plays every script, and keeps those whose path no kept history has. They go into the
// folder of that release, and so do the histories of "unreleased":
//
//	make histories RELEASE=NAME
func (f *Family) Record(t *testing.T) {
	quiet := slog.New(slog.DiscardHandler)
	engine, err := embedded.Start(t.Context(), embedded.Options{Dir: t.TempDir(), Logger: quiet})
	require.NoError(t, err)
	defer func() { require.NoError(t, engine.Stop()) }()
	c, err := client.Dial(client.Options{
		HostPort:          engine.HostPort(),
		Namespace:         engine.Namespace(),
		ConnectionOptions: client.ConnectionOptions{TLS: engine.TLS()},
		Identity:          "recorder",
		Logger:            sdklog.NewStructuredLogger(quiet),
	})
	require.NoError(t, err)
	defer c.Close()
	var known map[string]bool
	if *Release != Unreleased {
		known = keptPaths(t)
	}

	var playing sync.WaitGroup
	places := make(chan struct{}, scriptsAtOnce)
	for _, s := range ofChosenKind(f.AllScripts()) {
		if isRecorded(t, s.Name, s.Filing.StepsVersion()) {
			continue
		}
		places <- struct{}{}
		playing.Go(func() {
			defer func() { <-places }()
			t.Run(s.Name, func(t *testing.T) { keepIfNew(t, s.Name, f.recordScript(t, c, s), known) })
		})
	}
	playing.Wait()
	if *Release != Unreleased && !t.Failed() {
		moveUnreleased(t)
	}
}

// keptPaths returns the paths of the histories in all folders.
func keptPaths(t *testing.T) map[string]bool {
	t.Helper()
	paths := map[string]bool{}
	for _, file := range findHistories(t, "*") {
		history, err := ReadHistory(file)
		require.NoError(t, err)
		paths[pathOf(t, history)] = true
	}
	return paths
}

// findHistories returns the histories whose name matches a pattern, in all folders and beside them.
func findHistories(t *testing.T, pattern string) (files []string) {
	t.Helper()
	for _, folder := range []string{"*", "."} {
		found, err := filepath.Glob(historyFile(folder, pattern, 1))
		require.NoError(t, err)
		files = append(files, found...)
	}
	return files
}

// keepIfNew writes the runs of a script, unless the path of each is known.
func keepIfNew(t *testing.T, name string, runs []*historypb.History, known map[string]bool) {
	t.Helper()
	isNew := func(run *historypb.History) bool { return !known[pathOf(t, run)] }
	if !slices.ContainsFunc(runs, isNew) {
		t.Log("a kept history has this path")
		return
	}
	for i, history := range runs {
		WriteNewFile(t, historyFile(*Release, name, i+1), compressHistory(t, history))
	}
}

// moveUnreleased moves the histories of "unreleased" into the release's folder. If a script's path has changed since,
// that folder has its name already, and the older history gets the prefix "early-".
func moveUnreleased(t *testing.T) {
	t.Helper()
	files, err := filepath.Glob(historyFile(Unreleased, "*", 1))
	require.NoError(t, err)

	targets := map[string]string{}
	for _, file := range files {
		base := filepath.Base(file)
		if name, _, _ := strings.Cut(base, "."); isInRelease(t, name) {
			base = "early-" + base
		}
		targets[file] = filepath.Join(HistoriesFolder, *Release, base)
	}

	for file, target := range targets {
		require.NoFileExists(t, target)
		require.NoError(t, os.MkdirAll(filepath.Dir(target), 0o755))
		require.NoError(t, os.Rename(file, target))
	}
}

// isRecorded reports whether a script has a history in the release that is being recorded or, without one, a history in
// its version of the steps anywhere.
func isRecorded(t *testing.T, name string, version procedure.StepsVersion) bool {
	t.Helper()
	if *Release != Unreleased {
		return isInRelease(t, name)
	}
	return slices.ContainsFunc(findHistories(t, name), func(file string) bool {
		return isSameVersion(filingIn(t, file).StepsVersion(), version)
	})
}

func isInRelease(t *testing.T, name string) bool {
	t.Helper()
	files, err := filepath.Glob(historyFile(*Release, name, 1))
	require.NoError(t, err)
	return len(files) > 0
}

// filingIn returns the filing with which the case of a history has started.
func filingIn(t *testing.T, file string) (filing procedure.Filing) {
	t.Helper()
	history, err := ReadHistory(file)
	require.NoError(t, err)

	input := history.GetEvents()[0].GetWorkflowExecutionStartedEventAttributes().GetInput()
	require.NoError(t, converter.GetDefaultDataConverter().FromPayloads(input, &filing))
	return filing
}

// historyFile returns the file for a run of a script. Runs count from 1.
func historyFile(folder, name string, run int) string {
	if run > 1 {
		name = fmt.Sprintf("%s.run%d", name, run)
	}
	return filepath.Join(HistoriesFolder, folder, name+".json.gz")
}

// WriteNewFile fails if the file exists.
func WriteNewFile(t *testing.T, file string, content []byte) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
	f, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	require.NoError(t, err)
	_, err = f.Write(content)
	require.NoError(t, err)
	require.NoError(t, f.Close())
}

// recording is the case of one script on the real engine. Its calls go to the case's latest run.
type recording struct {
	*Harness
	ctx     context.Context
	engine  client.Client
	id      string    // of the workflow
	reached time.Time // the moment to which the case's clock was last set
}

// recordScript plays a script to its end, and returns the history of each run.
func (f *Family) recordScript(t *testing.T, c client.Client, s Script) []*historypb.History {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	defer cancel()
	r := &recording{Harness: New(t, s.Start), ctx: ctx, engine: c, id: "case:" + s.Name, reached: At(s.Start)}
	f.prepareFakes(r.Harness, s)
	defer func() {
		if t.Failed() {
			t.Log(r.Transcript())
		}
	}()
	w := worker.New(c, s.Name, worker.Options{Identity: "recorder", DeadlockDetectionTimeout: DeadlockTimeout})
	registerWorkflows(w, f.Workflows)
	w.RegisterActivity(&activities.Activities{Recorder: r, Directory: r, Calendars: r, Lists: r, Connections: r})
	w.RegisterActivity(&activities.Calls{Caller: r})
	w.RegisterActivity(&activities.Family{Opener: &r.Linked})
	r.registerFake(w)
	require.NoError(t, w.Start())
	defer w.Stop()

	s.Filing.Clock = procedure.Clock{Since: time.Now(), At: r.reached, Speed: 1}
	options := client.StartWorkflowOptions{ID: r.id, TaskQueue: s.Name, WorkflowTaskTimeout: DeadlockTimeout}
	run, err := c.ExecuteWorkflow(ctx, options, string(s.Filing.Kind), s.Filing)
	require.NoError(t, err)
	firstRun := run.GetRunID()
	r.rest()
	byTime := func(a, b Scene) int { return cmp.Compare(a.At, b.At) }
	for _, next := range slices.SortedStableFunc(slices.Values(s.Scenes), byTime) {
		r.reach(At(next.At))
		r.playScene(s.Filing.Case, next)
	}
	if s.Until != "" {
		r.reach(At(s.Until))
	}
	var outcome procedure.Outcome
	require.NoError(t, run.Get(ctx, &outcome))
	require.Equal(t, s.State, outcome.State)
	require.Empty(t, r.Ledger().Faults)

	runs := r.readRuns(firstRun)
	if slices.ContainsFunc(s.Scenes, func(c Scene) bool { return c.long }) {
		require.Greater(t, len(runs), 1, "the case has not continued as new")
	}
	return runs
}

// playScene sends the signal and the commands of a scene, and records the events of their replies as the server does.
func (r *recording) playScene(number string, s Scene) {
	if s.long {
		r.lengthenHistory()
	}
	if s.Signal != "" {
		r.signal(s.Signal, s.News)
	}

	for _, cmd := range s.Acts(r.Harness) {
		r.Sent++
		cmd.ID = fmt.Sprint("command-", r.Sent)
		cmd.Case = number
		cmd.Head = r.Head()
		update, err := r.engine.UpdateWorkflow(r.ctx, client.UpdateWorkflowOptions{
			WorkflowID:   r.id,
			UpdateID:     cmd.ID,
			UpdateName:   procedure.ActUpdate,
			Args:         []any{cmd},
			WaitForStage: client.WorkflowUpdateStageCompleted,
		})

		r.Must(err)
		var reply procedure.Reply
		err = update.Get(r.ctx, &reply)
		if s.Refused != "" {
			r.Refused(s.Refused)(err)
			continue
		}

		require.NoError(r.T, err, "%s: %+v", s.At, cmd)
		_, err = r.Append(r.ctx, number, reply.Events)
		r.Must(err)
	}

	r.rest()
}

// lengthenHistory makes the engine suggest continue-as-new, which it does from 4 MiB on. No case reads these signals,
// and they take little room in a compressed history.
func (r *recording) lengthenHistory() {
	padding := strings.Repeat(" ", 1<<20)
	for range 4 {
		r.signal("padding", padding)
	}
	r.setClock(r.reached.Add(time.Minute)) // the case looks at the suggestion when it next has an input
}

// signal sends a signal, and waits until the case has reacted to it.
func (r *recording) signal(name string, value any) {
	r.Must(r.engine.SignalWorkflow(r.ctx, r.id, "", name, value))
	r.rest()
}

// rest waits until the workflow has nothing left to do without a new input, and reports whether it has ended.
func (r *recording) rest() (ended bool) {
	for ; ; time.Sleep(50 * time.Millisecond) {
		d, err := r.engine.DescribeWorkflowExecution(r.ctx, r.id, "")
		r.Must(err)
		status := d.GetWorkflowExecutionInfo().GetStatus()
		// The engine delays the first task of a run whose predecessor has lasted less than a second.
		isDelayed := d.GetWorkflowExecutionInfo().GetHistoryLength() == 1
		isBusy := isDelayed || d.GetPendingWorkflowTask() != nil || len(d.GetPendingActivities()) > 0
		if !isBusy && status != enums.WORKFLOW_EXECUTION_STATUS_CONTINUED_AS_NEW {
			return status != enums.WORKFLOW_EXECUTION_STATUS_RUNNING
		}
	}
}

// reach sets the case's clock to a later moment. Before a moment of the night it lets midnight pass in real time, so
// that the periods that end then do so by a timer of the engine. The clock never runs fast, so a busy machine cannot
// make a scene late.
func (r *recording) reach(moment time.Time) {
	if !moment.After(r.reached) {
		return
	}
	midnight := calendar.DateOf(moment).Start()
	if midnight.After(r.reached) && moment.Sub(midnight) <= 2*time.Hour {
		r.setClock(midnight.Add(-time.Second))
		time.Sleep(2 * time.Second)
		if r.rest() {
			return
		}
	}
	r.setClock(moment.Add(5 * time.Second)) // not before the seconds that have passed since midnight
}

func (r *recording) setClock(moment time.Time) {
	r.reached = moment
	r.signal(procedure.ClockSignal, procedure.Clock{Since: time.Now(), At: moment, Speed: 1})
}

// readRuns returns the histories of a run and of those that continue it.
func (r *recording) readRuns(runID string) (runs []*historypb.History) {
	for runID != "" {
		history := &historypb.History{}
		events := r.engine.GetWorkflowHistory(r.ctx, r.id, runID, false, enums.HISTORY_EVENT_FILTER_TYPE_ALL_EVENT)
		for events.HasNext() {
			e, err := events.Next()
			r.Must(err)
			q := e.GetWorkflowTaskScheduledEventAttributes().GetTaskQueue()
			if q.GetKind() == enums.TASK_QUEUE_KIND_STICKY {
				q.Name = "recorder" // it would name the machine
			}
			history.Events = append(history.Events, e)
			runID = e.GetWorkflowExecutionContinuedAsNewEventAttributes().GetNewExecutionRunId()
		}
		runs = append(runs, history)
	}
	return runs
}

// compressHistory returns a history as gzipped JSON.
func compressHistory(t *testing.T, history *historypb.History) []byte {
	t.Helper()
	raw, err := temporalproto.CustomJSONMarshalOptions{}.Marshal(history)
	require.NoError(t, err)
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	_, err = w.Write(raw)
	require.NoError(t, err)
	require.NoError(t, w.Close())
	return out.Bytes()
}
