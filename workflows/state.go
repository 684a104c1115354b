package workflows

import (
	"encoding/json"
	"fmt"
	"time"

	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/procedure"
)

// do names the activities by method; its value is never used.
var do *activities.Activities

// caseState is the state of one running case. Replay rebuilds all of it; nothing in it is read from outside.
type caseState struct {
	def    procedure.Procedure
	filing procedure.Filing
	facts  Facts
	renew  func(json.RawMessage) (Facts, error) // takes up the facts of a corrected application
	amends int                                  // how often it was corrected
	// entrusted returns the person who does a stage for its post, or nil. It is nil where a procedure has no agents.
	entrusted func(procedure.Stage) *procedure.Holder
	// migrate carries out ActMigrate. It is nil where a procedure is not defined as data.
	migrate func(Case, procedure.Command) error
	// The last correction: its command, as of which activities read the form, and its event.
	asOf    procedure.AsOf
	amended int64

	player *player // nil unless the case was rebuilt from its record

	clock   procedure.Clock         // the demo's time mapping; the identity in production
	jumps   int                     // how often the mapping changed: waits compare it
	signals workflow.ReceiveChannel // of the clock

	seq      int64             // last sequence number given out
	recorded int64             // last one known to be on record
	safe     int64             // last one that is on record or in a reply, whose sender records it
	pending  []procedure.Event // those after recorded, in order
	carriers int               // commands whose reply will carry what is pending
	writing  bool

	state       procedure.CaseState
	outcome     *procedure.Outcome // set once by whatever ends the case early
	by          procedure.Actor    // who ended it
	ending      string             // the command that ended it
	sealed      bool               // no withdrawal from here on
	approved    bool               // a withdrawal from here on undoes what was approved
	abortNotice *procedure.Posted  // is published if the case ends early
	onEarlyEnd  func(Case)         // runs before that
	cleanup     procedure.Cleanup  // what is still to do when the case ends early
	expired     bool               // its time has come
	asks        procedure.Answer   // what its result asks of the case that it is about
	suspended   *time.Time         // since when it is suspended by an operator; nil: it is not
	published   int                // list versions so far: the key of the next number
	finished    bool
	err         error

	moving  int // lanes that have work to do before they wait again
	aside   int // lanes beside the case's own: of clocks that are watched
	alarmed int // of these, how many are at work because their clock has run out
	rounds  map[string]int
	tasks   map[string]*task
	copies  map[string]*copied // 抄送 by id
	copyIDs []string           // in the order of sending
	order   []string           // task ids in opening order: map iteration is not deterministic
	clocks  []*clock
	seen    map[string]procedure.Receipt
	sent    []string // ids of the commands carried out, in order

	searched bool // it was started with search attributes
	indexed  searchAttributes

	family
	amendments

	complaints []string // commands by which a community reported 加码, not yet examined
	executing  []string // units that carry the matter out: they may complain

	joining
	objections procedure.Objections
}

// Facts are what every procedure must tell the shared workflow code about its case.
type Facts struct {
	Title       string   // of the case
	Communities []string // unit codes concerned
	Urgent      bool     // the superior of a late task is told at once
}

// now is the time of the case.
func (f *caseState) now(ctx workflow.Context) time.Time {
	if f.player.playing() {
		return f.player.blocked.Now
	}
	return f.clock.Case(workflow.Now(ctx))
}

// over reports whether verbs must do nothing any more.
func (f *caseState) over() bool { return f.err != nil || f.outcome != nil }

// emit appends an event to the pending ones and gives it its sequence number. It is durable only after flush.
func (f *caseState) emit(ctx workflow.Context, kind procedure.EventType, by procedure.Actor, command string, payload any) int64 {
	e := procedure.NewEvent(kind, f.now(ctx), by, command, payload)
	f.observe(kind, payload)
	f.seq++
	e.Case, e.Seq = f.filing.Case, f.seq
	f.pending = append(f.pending, e)
	if f.player.playing() {
		f.player.step()
		f.player.source.Emitted(e)
	}
	return f.seq
}

// flush makes the pending events durable before the case waits or continues. During a command that is the sender's job: the events go
// back in the update's reply, Temporal stores them with the update, and the sender records them before it responds. Events caused by
// timers have no sender, so the workflow records them itself.
func (f *caseState) flush(ctx workflow.Context) {
	f.player.step()
	if f.carriers > 0 && len(f.pending) <= batchSize {
		return
	}
	if f.safe < f.seq {
		f.record(ctx)
	}
}

// record writes all events not known to be recorded, in order: one writer at a time, while the others wait for their events. Events sent
// in a reply are nearly always recorded already, and are resent only if they are missing. It uses a disconnected context, so that events
// are recorded even while the case is being cancelled.
//
// Recording is a regular activity, so Temporal has the events before the database does. A local activity would write them before the
// workflow task that produced them is committed. After a crash that task would run again at another time, perhaps without the update
// that caused it, and the event log would be ahead of the workflow for ever.
func (f *caseState) record(ctx workflow.Context) {
	ctx, cancel := workflow.NewDisconnectedContext(ctx)
	defer cancel()
	ctx = workflow.WithActivityOptions(ctx, workflow.ActivityOptions{
		StartToCloseTimeout: 5 * time.Second, Summary: "记录", // a worker that dies while it records delays the case by this
		RetryPolicy: &temporal.RetryPolicy{InitialInterval: 200 * time.Millisecond, BackoffCoefficient: 2, MaximumInterval: time.Minute},
	})
	for want, missing := f.seq, false; f.recorded < want; {
		if f.writing {
			_ = workflow.Await(ctx, func() bool { return !f.writing })
			continue
		}
		f.writing = true
		batch := f.pending[:min(len(f.pending), batchSize)]
		carried := f.safe - f.recorded
		reserve := !missing && 0 < carried && carried < int64(len(batch)) // batches end where histories have them end
		if reserve {
			batch = batch[carried:]
		}
		missing = false // older histories have no result
		var err error
		if f.player.playing() { // all that a script leads to is on record
			_, err = f.player.call(ctx, do.Record, nil)
		} else {
			err = workflow.ExecuteActivity(ctx, do.Record, f.filing.Case, batch, reserve).Get(ctx, &missing)
		}
		f.writing = false
		if err != nil { // it retries for ever: only a history that contradicts the code comes here
			f.err = err
			return
		}
		if !missing {
			f.known(batch[len(batch)-1].Seq)
		}
	}
}

// known forgets the events up to a sequence number that is on record.
func (f *caseState) known(seq int64) {
	if seq <= f.recorded || seq > f.seq {
		return
	}
	f.pending = f.pending[len(f.pending)-int(f.seq-seq):]
	f.recorded, f.safe = seq, max(f.safe, seq)
}

// batchSize keeps one message, to the recorder or in a reply, far below the engine's limit of 2 MiB, however many communities are
// concerned.
const batchSize = 100

// readActivity runs a read as a local activity with a short timeout, and falls back to a regular activity, which operators can see and
// which retries until the cause is fixed. A failing local activity would be invisible and block the whole workflow.
func readActivity(ctx workflow.Context, summary string, activity any, result any, args ...any) error {
	if played, err := playerOf(ctx).call(ctx, activity, result, args...); played {
		return err
	}
	local := workflow.WithLocalActivityOptions(ctx, workflow.LocalActivityOptions{
		StartToCloseTimeout: 2 * time.Second, ScheduleToCloseTimeout: 4 * time.Second, Summary: summary,
		RetryPolicy: &temporal.RetryPolicy{InitialInterval: 200 * time.Millisecond, MaximumAttempts: 3},
	})
	err := workflow.ExecuteLocalActivity(local, activity, args...).Get(ctx, result)
	if err == nil || temporal.IsCanceledError(err) {
		return err
	}
	return writeActivity(ctx, 30*time.Second, summary, activity, result, args...)
}

// writeActivity runs an activity with side effects outside the event log (a poll opens). It is a regular one, which operators can see
// and which retries until the cause is fixed: a local one could run, be lost with its workflow task, and run again at another time.
func writeActivity(ctx workflow.Context, budget time.Duration, summary string, activity any, result any, args ...any) error {
	if played, err := playerOf(ctx).call(ctx, activity, result, args...); played {
		return err
	}
	visible := workflow.WithActivityOptions(ctx, workflow.ActivityOptions{
		StartToCloseTimeout: budget, Summary: summary,
		RetryPolicy: &temporal.RetryPolicy{InitialInterval: time.Second, MaximumInterval: time.Minute},
	})
	return workflow.ExecuteActivity(visible, activity, args...).Get(ctx, result)
}

// copied is one 抄送 of the case.
type copied struct {
	to   procedure.Holder
	read bool
}

// copyTo sends the case to somebody for information and remembers it, so that he can be seen to have read it (已阅).
func (f *caseState) copyTo(ctx workflow.Context, h procedure.Holder, why string, by procedure.Actor, command string) {
	id := fmt.Sprintf("%s.c%d", f.filing.Case, f.seq+1)
	f.remember(id, h)
	f.emit(ctx, procedure.CaseCopied, by, command, procedure.Copied{Copy: id, To: h, Why: why})
}

// taskID is the id of the task that the next event opens.
func (f *caseState) taskID() string { return fmt.Sprintf("%s.%d", f.filing.Case, f.seq+1) }

func (f *caseState) add(t *task) {
	f.tasks[t.id] = t
	f.order = append(f.order, t.id)
}

// open lists the tasks that still need an answer, in opening order.
func (f *caseState) open() []*task {
	var out []*task
	for _, id := range f.order {
		if t := f.tasks[id]; t.live() {
			out = append(out, t)
		}
	}
	return out
}

func (f *caseState) remember(id string, to procedure.Holder) {
	f.copies[id] = &copied{to: to}
	f.copyIDs = append(f.copyIDs, id)
}
