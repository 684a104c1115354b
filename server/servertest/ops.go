package servertest

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/server"
	"gongzhi/server/opsapi"
)

// StockBatches stores sample batches: two drafts, one running and one stopped.
func (w *World) StockBatches() {
	for id, state := range map[string]ops.BatchState{
		"b1": ops.BatchDraft,
		"b2": ops.BatchDraft,
		"b3": ops.BatchRunning,
		"b4": ops.BatchStopped,
	} {
		require.NoError(w.T, w.SaveBatch(
			w.T.Context(),
			ops.Batch{
				ID:      id,
				Area:    "/YT/XW/",
				Remedy:  ops.Urge,
				Label:   "催办",
				State:   state,
				Version: 1,
				At:      w.Now,
				Second:  id == "b1",
				By:      "operator",
				Runner:  "operator",
				Post:    "p-operator",
				Order:   []byte(`{"remedy":"urge","reason":"来电"}`),
			},
			[]ops.BatchItem{{N: 1, Number: "XW-ZR-2026-014", Task: w.TaskID, State: ops.ItemPlanned}},
		))
	}
}

// Make creates a batch through the API.
func (w *World) Make(c *Client, body string) opsapi.BatchView {
	w.T.Helper()
	return ReadOK[opsapi.BatchView](w.T, c.Do(http.MethodPost, "/batches", body))
}

// Decide sends an action, such as "run", on a batch and returns the batch.
func (w *World) Decide(c *Client, b opsapi.BatchView, what string) opsapi.BatchView {
	w.T.Helper()
	return ReadOK[opsapi.BatchView](w.T,
		c.Do(http.MethodPost, "/batches/"+b.ID+"/"+what, fmt.Sprintf(`{"version":%d}`, b.Version)))
}

// fakeFaults remembers what is broken.
type fakeFaults struct {
	mu sync.Mutex
	on []server.Fault
}

func (f *fakeFaults) Faults() []server.Fault {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.Clone(f.on)
}

func (f *fakeFaults) SetFault(_ context.Context, x server.Fault, on bool) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.on = slices.DeleteFunc(f.on, func(o server.Fault) bool { return o == x })
	if on {
		f.on = append(f.on, x)
	}
	return nil
}

// fakeVitals is a machine whose parts can be broken. What is not set is well.
type fakeVitals struct {
	OnLanes    func(ctx context.Context, queue string) ([]opsapi.Lane, error)
	OnDatabase func(ctx context.Context) (opsapi.DatabaseFigures, error)
	OnEngine   func(ctx context.Context) (opsapi.EngineFigures, error)
	Asked      atomic.Int64 // how often the engine was asked
}

func (*fakeVitals) Queues() []opsapi.Queue {
	return []opsapi.Queue{{Name: "cases", Title: "办件", Stops: "办件停在原处"}, {Name: "chores", Title: "例行", Stops: "提醒不发送"}}
}

func (f *fakeVitals) QueueStats(ctx context.Context, queue string) ([]opsapi.Lane, error) {
	if f.OnLanes == nil {
		return []opsapi.Lane{{Kind: "workflow"}, {Kind: "activity"}}, nil
	}
	return f.OnLanes(ctx, queue)
}

func (f *fakeVitals) Database(ctx context.Context) (opsapi.DatabaseFigures, error) {
	if f.OnDatabase == nil {
		return opsapi.DatabaseFigures{Kind: "sqlite", Limit: 5}, nil
	}
	return f.OnDatabase(ctx)
}

func (f *fakeVitals) Engine(ctx context.Context) (opsapi.EngineFigures, error) {
	f.Asked.Add(1)
	if f.OnEngine == nil {
		return opsapi.EngineFigures{Version: "1.29.0", Namespace: "gongzhi"}, nil
	}
	return f.OnEngine(ctx)
}

// ViewID is the id of the saved view that StockOps creates.
const ViewID = "view-0123456789abcdef"

// StockOps stores a sample incident, proposal, batches and saved view.
func (w *World) StockOps() {
	w.Incident = w.Stuck(ops.Overdue, "XW-CZ", "XW-ZR-2026-014")
	require.NoError(w.T, w.Propose(w.T.Context(), ops.Proposal{
		ID:       "r1",
		Incident: w.Incident,
		Remedy:   ops.Hold,
		By:       "clerk",
		Post:     "p-clerk",
		At:       w.Now,
		State:    ops.Pending,
		Order:    []byte(`{"remedy":"hold","reason":"x"}`),
	}))

	w.StockBatches()
	_, err := w.SaveView(w.T.Context(), ops.View{
		ID:    ViewID,
		User:  "operator",
		Page:  "ops",
		Name:  "超期",
		Query: "kind=overdue",
	})
	require.NoError(w.T, err)
}

// fakeInspector fakes the engine's repair operations, the detectors and the batch runner.
type fakeInspector struct {
	mu       sync.Mutex
	Pending  []record.Unfinished // activities of a case
	Done     []string            // «retry XW-ZR-2026-014 operator 已修复»
	Refuse   error
	Swept    []string // ids
	Sweeping func(ctx context.Context) error
	Started  []string // batches
	Away     error    // what StartBatch fails with
}

func (m *fakeInspector) mend(what, number string, by record.RepairRequest) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.Refuse != nil {
		return m.Refuse
	}
	m.Done = append(m.Done, what+" "+number+" "+by.Actor.User+" "+by.Reason)
	return nil
}

func (m *fakeInspector) Inside(_ context.Context, number string) (record.Inside, bool, error) {
	return record.Inside{
		Workflow: procedure.WorkflowID(number),
		Run:      "r1",
		Status:   "Running",
		Pending:  m.Pending,
	}, true, nil
}

func (m *fakeInspector) Retry(_ context.Context, n string, by record.RepairRequest) error {
	return m.mend("retry", n, by)
}

func (m *fakeInspector) Hold(_ context.Context, n string, by record.RepairRequest) error {
	return m.mend("hold", n, by)
}

func (m *fakeInspector) Rewind(_ context.Context, n string, by record.RepairRequest) error {
	return m.mend("rewind", n, by)
}

func (m *fakeInspector) Reconcile(_ context.Context, n string, by record.RepairRequest) error {
	return m.mend("reconcile", n, by)
}

func (*fakeInspector) MayAbandon(context.Context, string) error { return nil }

func (m *fakeInspector) Abandon(_ context.Context, n string, by record.RepairRequest) error {
	return m.mend("abandon", n, by)
}

func (m *fakeInspector) Sweep(ctx context.Context, id string) error {
	m.mu.Lock()
	m.Swept = append(m.Swept, id)
	wait := m.Sweeping
	m.mu.Unlock()
	if wait == nil {
		return nil
	}
	return wait(ctx)
}

func (m *fakeInspector) StartBatch(_ context.Context, id string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.Started = append(m.Started, id)
	return m.Away
}

// Stuck opens an incident and returns its id. holds are the blocked cases or tasks, such as XW-ZR-2026-014.7.
func (w *World) Stuck(kind ops.Kind, unit string, holds ...string) string {
	w.T.Helper()
	f := ops.Finding{Unit: unit, Responsible: "区财政局", Sentence: wording.Sentence{Text: "卡住了。"}}
	for _, held := range holds {
		number, _, ofTask := strings.Cut(held, ".")
		a := ops.Affected{Number: number}
		if ofTask {
			a.Task = held
		}
		f.Cases = append(f.Cases, a)
	}
	return w.Finds(kind, f)
}

// Finds opens an incident from a detector's finding, and returns its id.
func (w *World) Finds(kind ops.Kind, f ops.Finding) string {
	w.T.Helper()
	f.Cause, f.Since = NewKey(), w.Now
	for _, a := range f.Cases {
		w.recorded(a.Number)
	}

	i := ops.Incident{
		Kind:    kind,
		State:   ops.Open,
		Version: 1,
		Opened:  w.Now,
		Seen:    w.Now,
		Times:   1,
		Count:   len(f.Cases),
		Finding: f,
	}

	opened := []ops.Entry{{At: w.Now, What: ops.Opened, Text: f.Sentence.Text}}
	require.NoError(w.T, w.fold(ops.Run{Kind: kind}, func([]ops.Incident) []ops.Change {
		return []ops.Change{{Incident: i, New: true, Found: true, History: opened}}
	}))
	return Ask[string](w, "SELECT id FROM incidents WHERE cause = '"+f.Cause+"'")
}

// fold writes what a run of a detector at this moment makes of the incidents of its kind.
func (w *World) fold(run ops.Run, change func(known []ops.Incident) []ops.Change) error {
	run.At = w.Now
	return w.Fold(w.T.Context(), run.Kind, w.Now, run, change)
}

// Alter modifies an incident as a run of its detector would.
func (w *World) Alter(id string, change func(i *ops.Incident)) error {
	i, err := w.Store.Incident(w.T.Context(), "/", id)
	if err != nil {
		return err
	}
	return w.fold(ops.Run{Kind: i.Kind}, func(known []ops.Incident) []ops.Change {
		n := slices.IndexFunc(known, func(k ops.Incident) bool { return k.ID == id })
		change(&known[n])
		known[n].Version++
		return []ops.Change{{Incident: known[n]}}
	})
}

// Mend makes the next sweep resolve the incident.
func (w *World) Mend(id string) {
	w.Inspector.Sweeping = func(context.Context) error {
		return w.Alter(id, func(i *ops.Incident) { i.State = ops.Resolved })
	}
}

// recorded puts a case of the statistics bureau on record, as far as a list of cases shows it.
func (w *World) recorded(number string) {
	w.T.Helper()
	if w.Number("SELECT count(*) FROM cases WHERE number = '"+number+"'") > 0 {
		return
	}
	sample := SampleCase()
	w.Record(number, procedure.CaseStarted, procedure.Started{Title: sample.Title, Filing: sample.Filing})
}
