package caserun

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// journal feeds a case its inputs ("moves") one at a time, and stores them so that the case can be replayed. After each
// input the case runs until all its coroutines are blocked. The case has no other contact with Temporal, so the same
// inputs always lead to the same state.
type journal struct {
	*player
	caseWorkflow Func             // the procedure's workflow
	filing       procedure.Filing // with which the case, or its last checkpoint, began
	ctx          workflow.Context // the context of the case
	cancel       workflow.CancelFunc

	moves    []Move
	attached int             // how many moves have been attached to events
	changes  map[string]bool // whether the case takes the new code path, by change

	replaying bool // the moves were first applied in an earlier run
	applying  bool // the case is running on a move
	decisions int  // how often ComputeOnce was called in this move
	long      bool // the case was asked for a checkpoint

	barrier int64 // events up to this one are recorded before a later call is made
	senders int   // how many commands await a reply, which can carry events

	acting  bool // a command has not had all its effects yet
	receipt procedure.Receipt
	refusal error // why the last command was refused, or nil
}

// newJournal returns an empty journal for the case that the workflow function carry will run on filing.
// It starts nothing.
func newJournal(ctx workflow.Context, carry Func, filing procedure.Filing) *journal {
	j := &journal{player: newPlayer(), caseWorkflow: carry, filing: filing, changes: map[string]bool{}}
	j.player.journal = j
	j.ctx, j.cancel = workflow.NewDisconnectedContext(workflow.WithValue(ctx, playerKey{}, j.player))
	return j
}

// journal returns the case's journal. It is nil in a run that an earlier release began, and in a forecast.
func (state *caseState) journal() *journal {
	if state.player == nil {
		return nil
	}
	return state.player.journal
}

// replay applies a move (one input of the case) of an earlier run again, taking the code paths that the move recorded.
func (j *journal) replay(ctx workflow.Context, m Move) {
	for _, change := range m.New {
		j.changes[change] = true
	}
	j.replaying = true
	j.apply(ctx, m)
	j.replaying = false
}

// apply appends a move to the journal, feeds it to the case and waits until all coroutines block. If the case emits
// events, the first of them carries all moves that no earlier event carries (see takeInputs).
func (j *journal) apply(ctx workflow.Context, m Move) {
	before := j.lastSeq()
	j.moves = append(j.moves, m)
	j.blocked.Now = m.At
	j.applying = true
	j.decisions = 0
	switch {
	case m.Begin:
		j.startCase()
	case m.Long:
		j.long = true
	case m.Cancel:
		j.cancel()
	case m.Command != nil:
		j.startCommand(*m.Command)
	default:
		j.deliver(ctx, m)
	}

	j.awaitAllBlocked(ctx)
	j.applying = false
	if emitted := int(j.lastSeq() - before); emitted > 0 {
		pending := j.kase.pending
		pending[len(pending)-emitted].Inputs = j.takeInputs()
	}
}

// lastSeq returns the sequence number of the case's last event, also before the workflow has opened the case.
func (j *journal) lastSeq() int64 {
	switch {
	case j.kase.caseState != nil:
		return j.kase.seq
	case j.filing.Resume != nil:
		return j.filing.Resume.Seq
	}
	return 0
}

// startCase starts the workflow on a deep copy of the filing, since the case changes its maps and a replay
// needs the originals.
func (j *journal) startCase() {
	var own procedure.Filing
	encoded, err := json.Marshal(j.filing)
	j.err = errors.Join(err, json.Unmarshal(encoded, &own))
	if j.err == nil {
		j.startWorkflow(j.ctx, j.caseWorkflow, own)
	}
}

// startCommand applies a command on a coroutine of its own. When that ends, j.acting is false and j.receipt or
// j.refusal is set.
func (j *journal) startCommand(cmd procedure.Command) {
	j.acting = true
	workflow.Go(j.ctx, func(ctx workflow.Context) {
		// Use a disconnected context, so that the command's result is reported even while the case is being cancelled.
		ctx, cancel := workflow.NewDisconnectedContext(ctx)
		defer cancel()
		handler := j.kase.asHandler(ctx)
		j.receipt, j.refusal = handler.runCommand(cmd)
		if j.refusal == nil {
			j.receipt = handler.storeReceipt(j.receipt)
		}
		j.acting = false
		j.noteProgress()
	})
}

// takeInputs returns the moves that no event carries yet, with commands replaced by their ids, and marks them as
// attached. The first inputs after a checkpoint also hold that checkpoint, without the definition's text, which the
// store already has.
func (j *journal) takeInputs() *procedure.Inputs {
	moves := slices.Clone(j.moves[j.attached:])
	for i, m := range moves {
		if m.Command != nil {
			moves[i].CommandID = m.Command.ID
			moves[i].Command = nil
		}
	}

	encoded, err := json.Marshal(moves)
	if err != nil {
		panic(err) // its values have been decoded from JSON
	}
	inputs := &procedure.Inputs{Moves: encoded}
	if j.attached == 0 && j.filing.Resume != nil {
		inputs.Checkpoint = new(j.filing)
		inputs.Checkpoint.Text = nil
	}

	j.attached = len(j.moves)
	return inputs
}

// isNew reports whether a journalled case takes the new code path of a change, as workflow.GetVersion would, and notes
// that in the current move. During a replay, a change that the moves do not name takes the old path.
func (j *journal) isNew(ctx workflow.Context, id gate.ID) bool {
	change := string(id)
	isNew, asked := j.changes[change]
	if asked {
		return isNew
	}
	isNew = !j.replaying && id.IsNewInHistory(ctx)
	j.changes[change] = isNew
	if isNew {
		current := &j.moves[len(j.moves)-1]
		current.New = append(current.New, change)
	}
	return isNew
}

// ComputeOnce stores compute's result in into and records it. A replay reads the recorded value, so compute may change
// between releases.
func (c Control) ComputeOnce(compute func() any, into any) error {
	record := func(into any) error {
		return workflow.SideEffect(c.ctx, func(workflow.Context) any { return compute() }).Get(into)
	}
	j := c.journal()
	if j == nil {
		return record(into)
	}

	current := &j.moves[len(j.moves)-1]
	if !j.replaying {
		var value json.RawMessage
		if err := record(&value); err != nil {
			return err
		}
		current.Decided = append(current.Decided, value)
	}

	if j.decisions == len(current.Decided) {
		return errors.New("the journal lacks a decision")
	}
	j.decisions++
	return json.Unmarshal(current.Decided[j.decisions-1], into)
}

// checkpoint returns the filing with which the case has asked to continue as new, or nil.
func (j *journal) checkpoint() *procedure.Filing {
	if j.kase.caseState == nil {
		return nil
	}
	return j.kase.continued
}

// fatalError returns why the case cannot go on (a move was not applied, or the workflow failed), or nil. A
// cancellation is not fatal.
func (j *journal) fatalError() error {
	switch {
	case j.err != nil:
		return j.err
	case j.checkpoint() != nil:
		return nil
	case j.failure != nil:
		return j.failure
	case j.kase.caseState == nil:
		return errors.New("the workflow has not opened its case")
	case temporal.IsCanceledError(j.kase.err): // the case closes itself
		return nil
	}
	return j.kase.err
}

// Replayed is what a case has done on the moves of its journal.
type Replayed struct {
	Events  []procedure.Event
	Signals []SentSignal
}

// SentSignal is a signal from one case to another.
type SentSignal struct {
	Outgoing
	At time.Time
}

// Replay runs a case on the moves of its journal, with no side effect, and returns the events and signals that it
// produces. The signals include those that the case has sent since its last event, up to the case time now.
func Replay(ctx workflow.Context, carry Func, filing procedure.Filing, moves []Move, now time.Time) (Replayed, error) {
	var out Replayed
	j := newJournal(ctx, carry, filing)
	noted := 0

	noteSignals := func() {
		for _, c := range j.blocked.Calls {
			if signal, is := c.asSignal(); is && c.ID > noted {
				out.Signals = append(out.Signals, SentSignal{Outgoing: signal, At: j.blocked.Now})
			}
		}
		noted = j.calls
	}

	for i, m := range moves {
		j.replay(ctx, m)
		if err := j.fatalError(); err != nil {
			out.Events = j.emittedEvents()
			return out, fmt.Errorf("move %d: %w", i+1, err)
		}
		noteSignals()
	}

	out.Events = j.emittedEvents()
	for head := j.lastSeq(); j.fatalError() == nil; {
		m, ok := j.nextEventlessMove(now)
		if !ok {
			break
		}
		j.replay(ctx, m)
		if j.lastSeq() > head { // it is not on record, so it has not happened yet
			break
		}
		noteSignals()
	}

	return out, nil
}

func (j *journal) emittedEvents() []procedure.Event {
	if j.kase.caseState == nil {
		return nil
	}
	return slices.Clone(j.kase.pending)
}

// nextEventlessMove returns a move that may have followed the last event without emitting one: recording ends, a signal
// is sent, or a watched period expires by now. It returns false if there is none.
func (j *journal) nextEventlessMove(now time.Time) (Move, bool) {
	for _, c := range j.blocked.Calls {
		if c.Activity == nil {
			return Move{At: j.blocked.Now, Call: c.ID}, true
		}
	}
	for _, t := range j.blocked.Timers {
		if t.Watches && !t.Until.After(now) {
			return Move{At: laterOf(j.blocked.Now, t.Until), Timer: t.Lane}, true
		}
	}
	return Move{}, false
}
