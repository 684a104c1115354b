package caserun

import (
	"cmp"
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// An amendment (变更) is a new decision that changes a running case, such as moving an election day. It runs in a
// parallel branch (lane) of its own, beside the main flow of the case.

// amendments is the state of a case's amendments. It adds no command or event to the history until one is opened.
type amendments struct {
	consequences        map[string]func(Case)        // by stage
	onPlacement         func(Case, procedure.Placed) // nil: placements move nothing
	made                map[string]int               // how often each was made, by stage
	opening             map[string]bool              // amendments that are open, by stage
	runningConsequences int                          // how many amendments are running their consequences
	everOpened          bool                         // an amendment or a correction has been opened

	waits   map[string]string     // what the open waits are for, by id
	segment string                // the case's current segment of the stage bar
	parked  map[*Lane]func() bool // the wake condition of each waiting lane
}

func newAmendments() amendments {
	return amendments{
		consequences: map[string]func(Case){},
		made:         map[string]int{},
		opening:      map[string]bool{},
		waits:        map[string]string{},
		parked:       map[*Lane]func() bool{},
	}
}

// OnAmendment registers follow to run each time the amendment (变更) that stage decides is made. follow runs on the
// amendment's own lane, after OnNewFacts's function has applied the new facts. Other lanes continue when follow first
// waits. The case does not end normally before follow has returned.
func (c Case) OnAmendment(stage procedure.Stage, follow func(c Case)) {
	c.consequences[stage.Name] = follow
}

// Amendments returns how often an amendment was made. Use it in conditions for Until and Await.
func (c Case) Amendments(stage procedure.Stage) int { return c.made[stage.Name] }

// trackPosition updates the current segment and the open waits from an event.
func (state *caseState) trackPosition(kind procedure.EventType, payload any) {
	switch p := payload.(type) {
	case procedure.Entered:
		state.segment = p.Segment
	case procedure.Waiting:
		if kind == procedure.WaitClosed {
			delete(state.waits, p.Wait)
			return
		}
		state.waits[p.Wait] = p.What
		state.segment = cmp.Or(p.Segment, state.segment)
	}
}

// openNames returns the names of the open stages, amendments and waits.
func (state *caseState) openNames() []string {
	names := slicex.Map(state.liveTasks(), func(t *task) string { return t.round.stage.Name })
	for _, s := range state.def.Amendments() {
		if state.opening[s.Name] {
			names = append(names, s.Name)
		}
	}
	for _, id := range workflow.DeterministicKeys(state.waits) {
		names = append(names, state.waits[id])
	}
	return names
}

// openAmendment applies ActAmend: it records the amendment and starts its stage on a detached lane, without waiting for
// the answer. It refuses an actor whose unit does not hold the deciding seat.
func (c Case) openAmendment(cmd procedure.Command) error {
	stage, _ := c.def.Stage(cmd.Stage)
	// The task goes to the post that opens the amendment.
	stage.Seat, stage.Fallback = stage.DeciderFor(c.filing.Figures, cmd.Actor.Role), ""

	p, err := c.runPlanActivity(c.ctx, activities.PlanRequest{Seat: stage.Seat, People: true},
		stage.Title+"：核对决定人")
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(p.Holders, func(h procedure.Holder) bool { return h.Unit == cmd.Actor.Unit }) {
		return procedure.NotDecider(stage, stage.Seat)
	}
	if err := c.checkCommand(cmd); err != nil { // somebody else may have acted meanwhile
		return err
	}

	stage.Segment = cmp.Or(c.segment, stage.Segment) // the case stays where it is on the stage bar
	c.opening[stage.Name] = true
	c.emit(c.ctx, procedure.AmendmentOpened, cmd.Actor, cmd.ID, procedure.Amending{
		Stage: stage.Name,
		Title: stage.Title,
	})
	c.runDetached(func(c Case) { c.runAmendment(stage) })
	return nil
}

// runAmendment runs an amendment's stage until it is answered or the amendment is no longer possible. If the answer
// makes the amendment, runAmendment counts it and calls the function registered with OnAmendment.
func (c Case) runAmendment(stage procedure.Stage) {
	if c.interpreter != nil {
		c.interpreter.Amend(c, stage)
		c.opening[stage.Name] = false
		return
	}

	answer := c.Decide(stage, exactly(stage), Until(func() bool {
		return c.areOtherLanesIdle() && !stage.Amends.IsPossible(c.state, c.openNames())
	}))

	c.opening[stage.Name] = false
	if o, _ := stage.Option(answer); o.Effect == procedure.Forward {
		c.made[stage.Name]++
		c.runningConsequences++
		if follow := c.consequences[stage.Name]; follow != nil {
			follow(c)
		}
		c.runningConsequences--
	}
}

// areOtherLanesIdle reports whether all other lanes wait and none, apart from amendments' lanes, is about to
// wake. runAmendment needs this: a lane between two stages has no open stage, and that must not make an
// amendment look impossible.
func (c Case) areOtherLanesIdle() bool {
	own := 0
	if c.lane.busy {
		own = 1
	}
	return c.busyLanes == own && !c.isAnyLaneWaking(func(l *Lane) bool { return !l.isAmendment })
}

// isAnyLaneWaking reports whether the wake condition of any waiting lane is true now. It considers only the lanes for
// which some returns true.
func (state *caseState) isAnyLaneWaking(some func(*Lane) bool) bool {
	//workflowcheck:ignore the conditions change nothing, so their order does not matter
	for l, enough := range state.parked {
		if some(l) && enough() {
			return true
		}
	}
	return false
}

// AwaitChanges waits until no correction is pending, and the consequences of amendments and corrections have been
// carried out. On the lane of an amendment or a correction it returns at once.
func (c Case) AwaitChanges() {
	if !c.areChangesSettled() && !c.lane.isAmendment {
		c.WaitUntil(nil, "变更", c.areChangesSettled)
	}
}

func (state *caseState) areChangesSettled() bool {
	return state.runningConsequences == 0 && state.correction.pending == nil
}
