package caserun

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// Case is the API that procedures are written with; its methods are the verbs. It is a small value: the calling
// coroutine's context and the case's shared state. After a withdrawal, a termination or an error every verb does
// nothing and returns its zero value, so that a procedure needs no error handling and Close reports what happened.
// Loops must therefore continue only on a positive answer.
type Case struct {
	ctx  workflow.Context
	lane *Lane
	*caseState
	aborting bool // the cleanup of an early end is running, so verbs work although the case is over
}

// IsOver reports whether verbs must do nothing, because the case has ended or failed, or is unwinding to repeat steps
// after a correction. It is false during the cleanup.
func (c Case) IsOver() bool {
	return !c.aborting && (c.caseState.isOver() || c.Corrections().IsGoingBack())
}

// now returns the case time. While a branch passes its steps again after a correction, it returns the original time of
// the last step whose result was reused.
func (c Case) now(ctx workflow.Context) time.Time {
	if c.Corrections().IsCatchingUp() {
		return c.lane.past
	}
	return c.caseState.now(ctx)
}

// Open decodes a filing's facts into *facts and opens its case; each later correction overwrites *facts. describe
// must return the general Facts, such as title and communities, of the current *facts.
func Open[F any](
	ctx workflow.Context, def procedure.Procedure, filing procedure.Filing, facts *F, describe func() Facts,
) (Case, error) {
	read := func(raw json.RawMessage) (Facts, error) {
		var decoded F
		err := json.Unmarshal(raw, &decoded)
		*facts = decoded
		return describe(), err
	}

	general, err := read(filing.Facts)
	if err != nil {
		return Case{}, fmt.Errorf("facts of %s: %w", filing.Case, err)
	}
	c := NewCase(ctx, def.ForFiling(filing), filing, general)
	c.OnNewFacts(read)
	c.encodeFacts = func() json.RawMessage {
		encoded, _ := json.Marshal(facts) // they were decoded from JSON
		return encoded
	}

	if c.def.Clerks.HoldTasks { // the clerks are looked up in the stored case
		c.AwaitStoredEvents()
	}
	return c, nil
}

// NewCase creates the state of a case and registers its update and signal handlers. It emits CaseStarted, or restores
// the saved state if the case has continued as new.
func NewCase(ctx workflow.Context, def procedure.Procedure, filing procedure.Filing, facts Facts) Case {
	state := &caseState{
		def:        def,
		filing:     filing,
		facts:      facts,
		clock:      filing.Clock,
		state:      procedure.Running,
		amendments: newAmendments(),
		rounds:     map[string]int{},
		tasks:      map[string]*task{},
		copies:     map[string]*sentCopy{},
		seen:       map[string]procedure.Receipt{},
	}
	if state.clock.Speed == 0 {
		state.clock = procedure.RealClock()
	}

	state.searched = workflow.GetTypedSearchAttributes(ctx).ContainsKey(
		temporal.NewSearchAttributeKeyKeyword(procedure.SearchUnit),
	)
	c := Case{ctx: ctx, lane: &Lane{name: "1"}, caseState: state}
	state.markBusy(c.lane)

	// Get the channel before the update handler is registered, because a pending command is delivered at once.
	state.clockSignals = workflow.GetSignalChannel(ctx, procedure.ClockSignal)
	if state.player = playerOf(ctx); state.player == nil {
		c.acceptCommands(ctx)
	} else {
		state.player.kase = c
	}
	if state.journal() == nil {
		workflow.Go(ctx, state.followClock)
	}

	workflow.Go(ctx, c.receiveCalendar)
	if filing.Parent != nil {
		c.Links().Listen()
	}

	if filing.Resume != nil {
		state.restoreCommon(*filing.Resume)
		if len(state.children) > 0 {
			c.Links().Listen()
		}
		return c
	}

	state.emit(ctx, procedure.CaseStarted, filing.Initiator, filing.Command,
		procedure.Started{Filing: filing, Title: facts.Title})
	return c
}

// acceptCommands registers the Temporal update handler, with its validator, through which users'
// commands reach the case.
func (c Case) acceptCommands(ctx workflow.Context) {
	c.Fail(workflow.SetUpdateHandlerWithOptions(ctx, procedure.ActUpdate, c.handleUpdate,
		workflow.UpdateHandlerOptions{Validator: c.validateUpdate, Description: "操作"}))
}

// followClock applies each signal that changes the case time (setClock), until ctx ends. It does not block in Receive,
// which would take a signal away before the command that arrives with it could see it.
func (state *caseState) followClock(ctx workflow.Context) {
	for workflow.Await(ctx, func() bool { return state.clockSignals.Len() > 0 }) == nil {
		state.receiveClock()
	}
}

// setClock replaces the mapping from engine time to case time, which makes every wait reset its timer.
func (state *caseState) setClock(clock procedure.Clock) {
	state.clock, state.jumps = clock, state.jumps+1
}

// receiveClock applies all pending clock signals without blocking. Update handlers need it: they run before
// followClock does.
func (state *caseState) receiveClock() {
	for {
		var clock procedure.Clock
		if !state.clockSignals.ReceiveAsync(&clock) {
			return
		}
		state.setClock(clock)
	}
}

// Decide runs a stage and returns its answer, or NoAnswer if the case or the round ends without one. It opens tasks for
// one holder, or for several according to Stage.Sign, and sends reminders and escalations while it waits. Decide uses
// only the name of stage, and looks up the declaration in the case's version of the procedure. Use the option Edited to
// change the stage for one round. If that version lacks the stage (Stage.AbsentIn), Decide returns NoAnswer at once.
func (c Case) Decide(stage procedure.Stage, opts ...Option) procedure.Answer {
	r := c.runRound(stage, opts...)
	if r == nil {
		return procedure.NoAnswer
	}
	return r.answer
}

// UsesNewPath is a version gate. It reports whether the case takes the new code path of a change. It is false if the
// case is over or passed this point on older code. Call it before the first command that differs.
func (c Case) UsesNewPath(change gate.ID) bool {
	return !c.IsOver() && c.isNew(c.ctx, change)
}

// SetPhase sets the case's state, for example to Executing after the approval, and records the change with text.
func (c Case) SetPhase(state procedure.CaseState, text string) {
	c.once("phase", func() {
		c.caseState.state = state
		c.emit(c.ctx, procedure.CasePhased, procedure.SystemEngine, "", procedure.Phased{State: state, Text: text})
	})
}

// Record adds an event that no other method emits, such as a count's result or a letter. It does nothing if the case is
// over.
func (c Case) Record(kind procedure.EventType, by procedure.Actor, payload any) {
	if !c.IsOver() {
		c.emit(c.ctx, kind, by, "", payload)
	}
}

// AddRegisterRow emits the event that adds a row to a register (台账). The activity that stores the event fills in
// the row's values.
func (c Case) AddRegisterRow(row procedure.Registered) {
	key := "entry " + row.Register + "/" + row.State + "/" + row.Set.Unit + "/" + row.Set.Period
	c.once(key, func() { c.emit(c.ctx, procedure.RegisterEntered, procedure.SystemEngine, "", row) })
}

// MakeIrrevocable makes the case irrevocable: its initiator can no longer withdraw it, and it does not
// end with its parent.
func (c Case) MakeIrrevocable() {
	if !c.Corrections().IsGoingBack() {
		c.irrevocable = true
		c.unsealed = false
	}
}

// AllowWithdrawal lets the initiator withdraw an irrevocable case again, until the next MakeIrrevocable. The case still
// does not end with its parent. So only the check of a command changes, which needs no gate.
func (c Case) AllowWithdrawal() { c.unsealed = true }

// Approve marks the application as approved: a later withdrawal ends the case in another state (准入后撤销).
func (c Case) Approve() {
	if !c.IsOver() {
		c.approved = true
	}
}

// UndoApproval takes Approve back, because the application is decided again.
func (c Case) UndoApproval() { c.approved = false }

// OnNewFacts registers renew, which decodes and applies the new facts whenever the form changes, by a supplement
// (补正), a correction or an amendment.
func (c Case) OnNewFacts(renew func(json.RawMessage) (Facts, error)) { c.caseState.applyFacts = renew }

// applyForm replaces the case's facts by those of the corrected application in cmd, and returns the Amends for the
// answer's event. If the facts cannot be decoded, it fails the case and returns nil.
func (state *caseState) applyForm(cmd procedure.Command, at procedure.Stage) *procedure.Amends {
	a := cmd.Amended
	facts, err := state.applyFacts(a.Facts)
	if err != nil {
		state.err = fmt.Errorf("facts of the corrected %s: %w", state.filing.Case, err)
		return nil
	}

	community := ""
	moves := at.Revises() || (cmd.Correction != nil && state.filing.Definition != "")
	if moves && len(facts.Communities) == 1 && !slices.Equal(facts.Communities, state.facts.Communities) {
		community = facts.Communities[0]
	}

	state.facts, state.filing.Facts = facts, a.Facts
	state.corrections++
	state.asOf = procedure.AsOf{Case: state.filing.Case, Command: cmd.ID}
	if a.Part == nil {
		state.amended = state.seq + 1
	}

	// In a definition, the form of a stage with Anew or Decides counts as filled in, not as corrected.
	filled := a.Filled || ((at.Anew || at.Decides) && state.filing.Definition != "")
	return &procedure.Amends{
		Version:   state.corrections + 1,
		Title:     a.Title,
		Filled:    filled,
		Clerical:  a.Clerical,
		KeptFrom:  a.KeptFrom,
		Urgency:   a.Urgency,
		Community: community,
		Part:      a.Part,
	}
}

// Fail stores the case's first error, which ends the case. It ignores nil.
func (c Case) Fail(err error) {
	if err != nil && c.err == nil {
		c.err = err
	}
}

// resolvePlan runs the activity that resolves holders and deadlines. On an error it fails the case and returns false.
func (c Case) resolvePlan(r activities.PlanRequest, summary string) (activities.Plan, bool) {
	p, err := c.runPlanActivity(workflow.WithValue(c.ctx, laneKey{}, c.lane.name), r, summary)
	c.Fail(err)
	return p, err == nil
}

// runPlanActivity completes r with the case's own data, and runs the activity that resolves holders and deadlines.
func (state *caseState) runPlanActivity(
	ctx workflow.Context, r activities.PlanRequest, summary string,
) (p activities.Plan, err error) {
	r.Case = state.filing.Case
	r.District = state.filing.District
	r.Initiator = state.filing.Initiator.Unit
	r.Communities = state.facts.Communities
	r.Now = state.now(ctx)
	r.AsOf = state.asOf

	err = readActivity(ctx, summary, coreActivities.Plan, &p, r)
	if !p.NextWorkday.IsZero() {
		state.workday = workdayAfter{today: calendar.DateOf(r.Now), next: p.NextWorkday}
	}
	return p, err
}
