package caserun

import (
	"fmt"
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// A case does not talk to Temporal directly, unless an earlier release began it. The driver in this file does, and
// hands the case each input (a command, a signal, a timer or an activity's result) as a Move. The moves are stored in a
// journal, from which the case can be replayed without Temporal's history.

// Journalled wraps a procedure's workflow for registration. The result runs the case through a journal, so that the
// case takes one command at a time, can be rebuilt from its record, and continues as new before it reaches a limit of
// Temporal. A run that an earlier release began goes on without a journal.
func Journalled(carry Func) Func {
	return func(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
		if !gate.Journal.IsNewInHistory(ctx) {
			return carry(workflow.WithValue(ctx, earlierRunKey{}, true), filing)
		}
		return drive(ctx, carry, filing, 0, Script{})
	}
}

// earlierRunKey marks the context of a run in Temporal that has no journal.
type earlierRunKey struct{}

// driver connects a journalled case with Temporal. It makes the case's calls, sets its timer and records its events,
// and turns all that arrives into moves.
type driver struct {
	*journal
	root  workflow.Context // is cancelled with the workflow
	clock procedure.Clock
	woken bool // an input has arrived since the driver last checked

	results   []Move // the results of calls that are not yet applied
	signals   []Move
	requests  []*request
	cancelled bool

	timer *engineTimer
	due   time.Time // the due time of the last timer that Temporal has fired

	writing   bool
	missing   bool  // the recorder lacks events that replies have carried
	recordErr error // the recorder's error

	first      bool    // this is the case's first run, not one started from a script
	progressed bool    // this run has had an input
	tooLong    bool    // the journal does not fit into a new run
	nextRun    *newRun // nil until the run is ending
}

// drive runs the workflow carry as a journalled case until it ends or continues as new. It first replays script, which
// must lead to the last recorded event, head.
func drive(
	root workflow.Context, carry Func, filing procedure.Filing, head int64, script Script,
) (procedure.Outcome, error) {
	ctx, cancel := workflow.NewDisconnectedContext(root) // a cancellation reaches the case as a move
	defer cancel()

	d := &driver{
		journal: newJournal(ctx, carry, filing),
		root:    root,
		clock:   filing.Clock,
		signals: script.Pending,
		first:   !script.Journal,
	}
	if d.clock.Speed == 0 {
		d.clock = procedure.RealClock()
	}

	for _, m := range script.Moves {
		d.replay(ctx, m)
	}
	if len(script.Moves) == 0 {
		d.apply(ctx, Move{At: d.caseTime(ctx), Begin: true})
	}

	// Panic instead of returning an error. An error would end the case, while after a panic a worker with the right
	// code can continue it.
	if script.Exact && (d.lastSeq() != head || d.fatalError() != nil) {
		panic(fmt.Sprintf("the journal of %s leads to event %d, not %d: %v",
			filing.Case, d.lastSeq(), head, d.fatalError()))
	}
	if err := d.fatalError(); err != nil {
		return procedure.Outcome{}, err
	}
	if d.lastSeq() < head {
		return procedure.Outcome{}, fmt.Errorf("the script of %s does not lead to event %d", filing.Case, head)
	}

	d.kase.markRecorded(head)
	if err := d.acceptRequests(ctx); err != nil {
		return procedure.Outcome{}, err
	}
	err := d.run(ctx)
	d.handBackRequests(ctx, workflow.IsContinueAsNewError(err))
	if err != nil {
		return procedure.Outcome{}, err
	}

	return d.outcome, nil
}

// run applies inputs until the case has ended, failed, or asked for a new run.
func (d *driver) run(ctx workflow.Context) error {
	for {
		d.woken = false
		d.receiveSignals(ctx)

		// The events of a move that fails are not recorded, so a rebuilt case tries that move again.
		if err := d.fatalError(); err != nil {
			return err
		}
		if d.recordErr != nil {
			return d.recordErr
		}

		d.startCalls()
		if d.advance(ctx) {
			continue
		}
		d.startRecording(ctx)

		recorded := d.kase.recorded >= d.barrier
		switch {
		case d.nextRun != nil && recorded:
			return d.continueAsNew(ctx)
		case d.isFinished() && recorded:
			return nil
		case d.nextRun == nil:
			d.kase.upsertIndex(ctx)
			d.setTimer(ctx)
		}

		_ = workflow.Await(ctx, func() bool { return d.woken || d.hasSignals(ctx) })
	}
}

// advance takes one step: it replies to a command, prepares continue-as-new, or applies the next input or command. It
// reports whether there was anything to do.
func (d *driver) advance(ctx workflow.Context) bool {
	if d.nextRun != nil {
		return false
	}
	if d.sendReply() || d.prepareNewRun(ctx) {
		return true
	}
	if d.checkpoint() != nil {
		return false
	}

	m, ok := d.nextMove(ctx)
	if !ok {
		return d.takeRequest(ctx)
	}
	d.applyInput(ctx, m)
	return true
}

// applyInput applies a new input (a Move) to the case at the current case time, and notes that this run
// has made progress.
func (d *driver) applyInput(ctx workflow.Context, m Move) {
	m.At = d.caseTime(ctx)
	d.senders = len(d.requests)
	d.progressed = true
	d.apply(ctx, m)
}

// nextMove removes and returns the next input that is no command: the result of a call, a signal, or a
// timer that is due.
func (d *driver) nextMove(ctx workflow.Context) (Move, bool) {
	for len(d.results) > 0 {
		m := d.results[0]
		d.results = d.results[1:]
		// Skip a result for which no call waits any more, because its caller was cancelled.
		if slices.ContainsFunc(d.blocked.Calls, func(c *Call) bool { return c.ID == m.Call }) {
			return m, true
		}
	}

	if len(d.signals) > 0 {
		m := d.signals[0]
		d.signals = d.signals[1:]
		return m, true
	}

	if t := d.dueTimer(ctx); t != nil {
		return Move{Timer: t.Lane}, true
	}
	return Move{}, false
}

// isFinished reports whether the case's workflow function has returned, not to continue as new, and no signal or
// reply is left to send.
func (d *driver) isFinished() bool {
	signalling := slices.ContainsFunc(d.blocked.Calls, func(c *Call) bool { return c.Activity == nil })
	return d.ended && d.checkpoint() == nil && !signalling && len(d.requests) == 0
}

func (d *driver) caseTime(ctx workflow.Context) time.Time { return d.clock.Case(workflow.Now(ctx)) }

// Func is the signature of every procedure's workflow.
type Func func(workflow.Context, procedure.Filing) (procedure.Outcome, error)
