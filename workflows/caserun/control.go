package caserun

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

// Control is a Case with the extra methods that the interpreter of definitions needs. A procedure in Go keeps its
// position on the call stack. The interpreter keeps it as data, so it manages parallel branches (lanes) and open stages
// (rounds) itself.
type Control struct{ Case }

// Interpreter holds the callbacks through which the case hands work to the interpreter.
type Interpreter struct {
	// Amend runs an amendment, with all that follows from it.
	Amend func(c Case, stage procedure.Stage)
	// Migrate moves an idle case to the version of its definition that cmd carries, or returns a refusal
	// and changes nothing.
	Migrate func(c Case, cmd procedure.Command) error
	// Position answers the query flow.PositionQuery, and changes nothing.
	Position func() (flow.Position, error)
}

// Interpret registers the interpreter of the case. The interpreter then also repeats steps after a correction, which a
// procedure in Go does with Repeatable.
func (c Control) Interpret(i Interpreter) {
	c.interpreter = &i
	if err := workflow.SetQueryHandler(c.ctx, flow.PositionQuery, i.Position); err != nil {
		c.Fail(fmt.Errorf("the query of %s: %w", c.filing.Case, err))
	}
}

// isAmending reports whether an amendment is open.
func (c Control) isAmending() bool {
	return slices.ContainsFunc(c.def.Stages, func(s procedure.Stage) bool { return c.opening[s.Name] })
}

// NextRound counts one more execution of a definition's step (line) that is not a stage, and returns the count.
func (c Control) NextRound(line string) int {
	c.rounds[line]++
	return c.rounds[line]
}

// RegisterSpan stores a period's length among the case's figures, and returns a Span that refers to it, as StartClock
// and Show require.
func (c Control) RegisterSpan(p flow.Period) procedure.Span {
	figure := strconv.Itoa(p.N)
	c.filing.Figures[figure] = int64(p.N)
	return procedure.Span{Figure: figure, Unit: p.Unit}
}

// Lane returns the lane on which c runs.
func (c Control) Lane() *Lane { return c.lane }

// NewLane returns a new lane below c's, for RunLanes.
func (c Control) NewLane() *Lane { return c.lane.newChild() }

// RunLanes runs work[i] on lanes[i], all concurrently, and waits for all of them.
func (c Control) RunLanes(lanes []*Lane, work []func(Case)) { c.runLanes(lanes, work) }

// Wake makes the reply to the current command wait until the lane l has reacted to it.
func (c Control) Wake(l *Lane) { c.markBusy(l) }

// WakeIfDue is Wake for a lane that waits, and whose condition has become true.
func (c Control) WakeIfDue(l *Lane) {
	if enough := c.parked[l]; enough != nil && enough() {
		c.markBusy(l)
	}
}

// IsWaiting reports whether the lane is within Await.
func (l *Lane) IsWaiting() bool { return l.wait != nil }

// ResumeWait is Await for the wait that was open on c's lane at a checkpoint.
func (c Control) ResumeWait(enough func() bool) { c.finishWait(*c.lane.wait, enough) }

// Started returns the moment from which the clock counts. An extension may give its deadline another anchor.
func (clock *Clock) Started() time.Time { return clock.started }

// IsWatched reports whether Watch has been called for the clock.
func (clock *Clock) IsWatched() bool { return clock.watched }

// HeldFor returns the title of the ground for which Pause has paused the clock. held is false if it has not.
func (clock *Clock) HeldFor() (ground string, held bool) {
	if !clock.held || len(clock.pauses) == 0 {
		return "", clock.held
	}
	return clock.pauses[len(clock.pauses)-1].Ground, true
}

// MoveStart makes the clock count from start. It keeps its length.
func (c Control) MoveStart(clock *Clock, start time.Time) {
	// Shift the anchor instead of setting it to start, because an extension in another time unit counts from the first
	// deadline.
	anchor := clock.deadline.Anchor.Add(start.Sub(clock.started))
	clock.started = start
	c.Deadlines().RedateFrom(clock, "更正", anchor, clock.deadline.Rule)
}
