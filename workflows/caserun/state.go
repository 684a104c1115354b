package caserun

import (
	"encoding/json"
	"fmt"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/internal/procedure"
)

// coreActivities names the activities by method; its value is never used.
var coreActivities *activities.Activities

// caseState is the state of one running case. Replay rebuilds all of it; nothing in it is read from outside.
type caseState struct {
	def         procedure.Procedure
	filing      procedure.Filing
	facts       Facts
	applyFacts  func(json.RawMessage) (Facts, error) // applies the facts of a corrected application
	encodeFacts func() json.RawMessage               // returns the facts as the workflow has them now
	corrections int                                  // how often the application was corrected
	rewrites    int                                  // how many answers have changed more of it than clerical fields
	// entrusted returns the person who does a stage for its post, or nil. It is nil where a procedure has no agents.
	entrusted func(procedure.Stage) *procedure.Holder
	// interpreter is nil in a procedure in Go.
	interpreter *Interpreter
	// The last correction: its command, as of which activities read the form, and its event.
	asOf    procedure.AsOf
	amended int64

	player    *player           // nil in a run that an earlier release began, unless it was rebuilt, and in a forecast
	continued *procedure.Filing // the filing of the next run, once the case continues as new

	clock        procedure.Clock         // the demo's time mapping; the identity in production
	workday      workdayAfter            // the last result of the activity Plan that had one
	jumps        int                     // how often the mapping changed: waits compare it
	clockSignals workflow.ReceiveChannel // receives ClockSignal

	seq      int64             // the sequence number of the last event
	recorded int64             // the last event known to be recorded
	safe     int64             // the last event that is recorded or in a reply, whose sender records it
	pending  []procedure.Event // the events after recorded, in order
	carriers int               // how many commands will carry the pending events in their replies
	writing  bool              // a batch of events is being recorded
	overlaps int               // commands that came while the case was busy, without a journal
	serial   bool              // such commands wait for their turn

	state       procedure.CaseState
	outcome     *procedure.Outcome            // set once by whatever ends the case early
	endedBy     procedure.Actor               // the actor who ended the case
	endCommand  string                        // the id of the command that ended it
	irrevocable bool                          // the case can no longer be withdrawn
	unsealed    bool                          // it can be withdrawn although it is irrevocable
	withdrawal  string                        // the result of a withdrawal; empty: the usual one
	approved    bool                          // a withdrawal from here on undoes what was approved
	abortNotice *procedure.Posted             // is published if the case ends early
	hasPosted   bool                          // it has published a notice
	onEarlyEnd  func(Case, procedure.Outcome) // runs before abortNotice is published
	cleanup     procedure.Cleanup             // what is still to do when the case ends early
	voidPoll    any                           // the activity that cleanup.Poll asks for
	expired     bool                          // it ends because its time is up
	asks        procedure.Answer              // what its result asks of the case that it is about
	suspended   *time.Time                    // since when it is suspended by an operator; nil: it is not
	published   int                           // list versions so far: the key of the next number
	finished    bool
	err         error

	defersWithdrawal func(Case, procedure.Outcome) bool // see DeferWithdrawal
	isWithdrawn      bool                               // a withdrawal has been deferred

	busyLanes      int            // how many lanes have work to do before they wait again
	detachedLanes  int            // how many detached lanes have been opened
	runningWatches int            // how many functions of Watch are running
	redating       bool           // deadlines are being computed by a new calendar
	rounds         map[string]int // how many rounds each stage has had, by stage and unit or series
	tasks          map[string]*task
	copies         map[string]*sentCopy // 抄送 by id
	copyIDs        []string             // in the order of sending
	order          []string             // task ids in opening order: map iteration is not deterministic
	clocks         []*Clock
	limit          *Clock // see SetLimit
	answerPeriod   *Clock // see AwaitAnswerPeriod
	keptClock      string // see KeepThroughSuspension
	grace          grace  // see GrantGrace
	limitNews      LimitNews
	seen           map[string]procedure.Receipt // the receipts of commands by id, for deduplication
	sent           []string                     // ids of the commands carried out, in order

	searched bool // it was started with search attributes
	indexed  searchAttributes

	family
	amendments
	correction correctionState
	section    *section // the open section; nil: the case cannot go back

	complaints []string // commands by which a community reported 加码, not yet examined
	executing  []string // units that carry the matter out: they may complain

	joinState
	objections procedure.Objections
}

// Facts are what every procedure must tell the shared workflow code about its case.
type Facts struct {
	Title       string   // the case's title
	Communities []string // unit codes concerned
	Urgent      bool     // the superior of a late task is told at once
}

// now returns the case time, which is virtual in a demo. While a move is being applied, it is that move's time.
func (state *caseState) now(ctx workflow.Context) time.Time {
	if state.player.isApplyingMove() {
		return state.player.blocked.Now
	}
	return state.clock.Case(workflow.Now(ctx))
}

// isOver reports whether the case has an outcome or an error.
func (state *caseState) isOver() bool { return state.err != nil || state.outcome != nil }

// emit adds an event, durable only after flush, and returns its sequence number. After continue-as-new
// it drops the event.
func (state *caseState) emit(
	ctx workflow.Context, kind procedure.EventType, by procedure.Actor, command string, payload any,
) int64 {
	if state.continued != nil { // the lanes that end here go on in the new run
		return state.seq
	}
	e := procedure.NewEvent(kind, state.now(ctx), by, command, payload)
	state.trackPosition(kind, payload)
	state.seq++
	state.noteMove(payload)
	e.Case, e.Seq = state.filing.Case, state.seq
	state.pending = append(state.pending, e)
	state.player.noteProgress()
	if state.player.isPlaying() && state.player.source != nil {
		state.player.source.Emitted(e)
	}
	return state.seq
}

// sentCopy is a copy of the case that was sent for information (抄送).
type sentCopy struct {
	to   procedure.Holder
	read bool
}

// sendCopyTo sends the case to a holder for information, and stores the copy so that it can be marked as read (已阅).
func (state *caseState) sendCopyTo(
	ctx workflow.Context, h procedure.Holder, why string, by procedure.Actor, command string,
) {
	id := procedure.CopyID(state.filing.Case, state.nextSeq())
	state.addCopy(id, h)
	state.emit(ctx, procedure.CaseCopied, by, command, procedure.Copied{Copy: id, To: h, Why: why})
}

func (state *caseState) nextSeq() int64 { return state.seq + 1 }

func (state *caseState) nextNoticeID() string {
	return procedure.NoticeID(state.filing.Case, state.nextSeq())
}

func (state *caseState) nextTaskID() string {
	return fmt.Sprintf("%s.%d", state.filing.Case, state.nextSeq())
}

func (state *caseState) addTask(t *task) {
	state.tasks[t.id] = t
	state.order = append(state.order, t.id)
}

// liveTasks returns the tasks that still need an answer, in opening order.
func (state *caseState) liveTasks() []*task {
	var out []*task
	for _, id := range state.order {
		if t := state.tasks[id]; t.isLive() {
			out = append(out, t)
		}
	}
	return out
}

func (state *caseState) addCopy(id string, to procedure.Holder) {
	state.copies[id] = &sentCopy{to: to}
	state.copyIDs = append(state.copyIDs, id)
}
