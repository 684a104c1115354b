package caserun

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// A workflow is "played" when its activity results, timers and signals come from the player in this file instead of
// directly from Temporal. Each such input is a Move. This lets a case be replayed from stored inputs without side
// effects.

// Source supplies the inputs of a workflow that is played: a Script, or the search for one.
type Source interface {
	// Next returns the next input, or false at the end. It is called whenever all coroutines are blocked.
	Next(Blocked) (Move, bool)
	// IsOld reports whether the case takes the old code path of a change. It is asked once for each change.
	IsOld(change string) bool
	// Emitted is called with each event.
	Emitted(procedure.Event)
}

// Blocked is what a played workflow waits for.
type Blocked struct {
	Now    time.Time
	Calls  []*Call
	Timers []*Timer
}

// Call is an activity, or a signal to another case, that a played workflow has started. A journalled case also waits
// for the recording of its events in a call.
type Call struct {
	ID       int // from 1, in the order of starting
	Activity any // the method; nil for the others
	Args     []any
	Lane     string // the calling lane, for the activity Plan

	run     func(ctx workflow.Context, result any) error // performs the call in Temporal
	ctx     workflow.Context                             // the caller's context
	barrier int64                                        // the last event that is recorded before it is made
	started bool
	result  *Move
}

func (c *Call) asSignal() (Outgoing, bool) {
	if c.Activity != nil || len(c.Args) == 0 {
		return Outgoing{}, false
	}
	return c.Args[0].(Outgoing), true
}

// Outgoing is the only argument of a Call that is a signal.
type Outgoing struct {
	To, Name string
	Payload  any
}

// Timer is a lane that waits for a moment.
type Timer struct {
	Lane  string
	Until time.Time
	// Watches is set on a detached lane, such as that of Watch, which may go on without emitting an event.
	Watches bool

	why   string
	fired bool
}

// Play runs the workflow function carry on the inputs of source, from the case time start, with no side effect. It
// returns when the source ends. The error is why an input could not be applied, or why the workflow failed.
func Play(ctx workflow.Context, carry Func, filing procedure.Filing, start time.Time, source Source) error {
	p := play(ctx, carry, filing, start, source)
	return errors.Join(p.err, p.failure)
}

// player mediates between a workflow and Temporal: always in a journalled case, and otherwise while a script is played.
// Other workflows have a nil player, which the methods that a case calls accept.
type player struct {
	source   Source   // nil in a journalled case
	journal  *journal // nil in any other
	kase     Case
	live     bool // the script has ended
	blocked  Blocked
	calls    int
	inboxes  map[string][]json.RawMessage // signals that the case has not read, by name
	old      map[string]bool
	progress int // counts what coroutines do, to tell when all are blocked
	err      error

	ended   bool
	outcome procedure.Outcome
	failure error
}

type (
	playerKey struct{}
	laneKey   struct{}
)

func playerOf(ctx workflow.Context) *player {
	p, _ := ctx.Value(playerKey{}).(*player)
	return p
}

// isPlaying reports whether the case gets its inputs as moves, not directly from Temporal.
func (p *player) isPlaying() bool { return p != nil && !p.live }

// isReplaying reports whether the case is running on moves that an earlier run has already applied.
func (p *player) isReplaying() bool {
	return p.isPlaying() && (p.journal == nil || p.journal.replaying)
}

// isApplyingMove reports whether the case is running on a move, whose time is then the case's time.
func (p *player) isApplyingMove() bool {
	return p.isPlaying() && (p.journal == nil || p.journal.applying)
}

// noteProgress counts a step of some coroutine, so that awaitAllBlocked does not yet take the case for blocked.
func (p *player) noteProgress() {
	if p != nil {
		p.progress++
	}
}

func newPlayer() *player {
	return &player{inboxes: map[string][]json.RawMessage{}, old: map[string]bool{}}
}

// startWorkflow runs the workflow function carry on a new coroutine, and stores its outcome and error
// in p when it returns.
func (p *player) startWorkflow(ctx workflow.Context, carry Func, filing procedure.Filing) {
	workflow.Go(ctx, func(ctx workflow.Context) {
		p.outcome, p.failure = carry(ctx, filing)
		p.ended = true
	})
}

// play starts a case's workflow and feeds it the moves of source, until the source ends or a move cannot be applied. It
// returns the player with the case's state.
func play(ctx workflow.Context, carry Func, filing procedure.Filing, start time.Time, source Source) *player {
	p := newPlayer()
	p.source = source
	p.blocked.Now = start
	ctx = workflow.WithValue(ctx, playerKey{}, p)
	p.startWorkflow(ctx, carry, filing)

	ctx, _ = workflow.NewDisconnectedContext(ctx) // a cancellation takes effect after the script
	for last := (Move{}); ; {
		if !last.More {
			p.awaitAllBlocked(ctx)
		}
		if p.err != nil {
			return p
		}
		m, ok := source.Next(p.blocked)
		if !ok {
			return p
		}
		if last.More && last.Command != nil && m.Command == nil { // within a task, update handlers run first
			yield(ctx)
		}
		p.deliver(ctx, m)
		last = m
	}
}

// yield gives every other coroutine one turn.
func yield(ctx workflow.Context) {
	asked := 0
	_ = workflow.Await(ctx, func() bool { asked++; return asked > 1 })
}

// quietRounds is the number of consecutive yields without progress after which all coroutines count as blocked.
const quietRounds = 3

// awaitAllBlocked yields until all other coroutines are blocked. The SDK has no call for that within a workflow task.
func (p *player) awaitAllBlocked(ctx workflow.Context) {
	for quiet := 0; quiet < quietRounds; quiet++ {
		steps := p.progress
		yield(ctx)
		if p.progress != steps {
			quiet = -1
		}
	}
}

// deliver passes a move to the case: a call's result, a timer, a signal or a command. It sets p.err if nothing waits
// for the move, or if the command is refused.
func (p *player) deliver(ctx workflow.Context, m Move) {
	p.blocked.Now = m.At
	call := slices.IndexFunc(p.blocked.Calls, func(c *Call) bool { return c.ID == m.Call })
	timer := slices.IndexFunc(p.blocked.Timers, func(t *Timer) bool { return t.Lane == m.Timer })
	switch {
	case call >= 0:
		p.blocked.Calls[call].result = &m
		p.blocked.Calls = slices.Delete(p.blocked.Calls, call, call+1)
	case timer >= 0 && m.Timer != "":
		p.blocked.Timers[timer].fired = true
		p.blocked.Timers = slices.Delete(p.blocked.Timers, timer, timer+1)
	case m.Signal != "":
		p.inboxes[m.Signal] = append(p.inboxes[m.Signal], m.Value)
	case m.Command != nil && p.kase.caseState != nil:
		workflow.Go(ctx, func(ctx workflow.Context) {
			if _, err := p.kase.handleUpdate(ctx, *m.Command); err != nil {
				p.err = err
			}
			if p.live { // nobody receives the reply
				p.kase.recordEvents(ctx)
			}
		})
	default:
		p.err = fmt.Errorf("nothing waits for call %d or timer %q", m.Call, m.Timer)
	}
}

// goLive hands a recovered workflow over to Temporal after its script has ended: pending calls are made, timers are set
// and commands are accepted.
func (p *player) goLive(ctx workflow.Context) {
	p.live = true
	p.kase.markRecorded(p.kase.seq)
	p.kase.updateSearchIndex(ctx)
	p.kase.acceptCommands(ctx)
}

// makeCall runs c in Temporal or, while the case gets its inputs as moves, waits for the move that answers c.
// It fills in result.
func (p *player) makeCall(ctx workflow.Context, c *Call, result any) error {
	if !p.isPlaying() {
		return c.run(ctx, result)
	}

	p.noteProgress()
	p.calls++
	c.ID = p.calls
	c.Lane, _ = ctx.Value(laneKey{}).(string)
	c.ctx = ctx
	if p.journal != nil {
		c.barrier = p.journal.barrier
	}

	p.blocked.Calls = append(p.blocked.Calls, c)
	err := workflow.Await(ctx, func() bool { return c.result != nil || p.live })
	p.noteProgress()

	switch {
	case c.result == nil && err == nil: // the script has ended
		return c.run(ctx, result)
	case c.result == nil:
		if p.journal != nil {
			p.blocked.Calls = slices.DeleteFunc(p.blocked.Calls, func(o *Call) bool { return o == c })
		}
		return err
	case c.result.Failed:
		return fmt.Errorf("call %d has failed: %s", c.ID, c.result.Error)
	case result == nil || len(c.result.Value) == 0:
		return nil
	}

	return json.Unmarshal(c.result.Value, result)
}

// sleep registers a timer for l at until, labelled why. It blocks until a move fires it (fired), wake is true
// or the script ends.
func (p *player) sleep(
	ctx workflow.Context, l *Lane, until time.Time, why string, wake func() bool,
) (fired bool, err error) {
	t := &Timer{Lane: l.name, Until: until, Watches: !l.isSelfOrDescendantOf(p.kase.lane), why: why}
	p.blocked.Timers = append(p.blocked.Timers, t)
	err = workflow.Await(ctx, func() bool { return t.fired || p.live || wake() })
	p.blocked.Timers = slices.DeleteFunc(p.blocked.Timers, func(o *Timer) bool { return o == t })
	return t.fired, err
}

// isNew reports whether the case takes the new code path of a change, as workflow.GetVersion would. A journalled or
// recovered case keeps the paths that its journal or script names.
func (state *caseState) isNew(ctx workflow.Context, id gate.ID) bool {
	if j := state.journal(); j != nil {
		return j.isNew(ctx, id)
	}
	if p := state.player; p != nil {
		change := string(id)
		if _, asked := p.old[change]; !asked && !p.live {
			p.old[change] = p.source.IsOld(change)
		}
		if p.old[change] {
			return false
		}
	}
	return id.IsNewInHistory(ctx)
}
