package workflows

import (
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/procedure"
)

// amendments is what a case knows of its named amendments. Until one is opened none of this adds a command or an event to the history.
type amendments struct {
	consequences map[string]func(Case) // by stage
	made         map[string]int        // by stage
	opening      map[string]bool       // stages that were asked for and have not been left
	following    int                   // amendments whose consequences are running
	used         bool                  // one was opened

	waits   map[string]string     // what the open waits are for, by id
	segment string                // of the stage bar, where the case is
	parked  map[*lane]func() bool // what each waiting lane waits for
}

func newAmendments() amendments {
	return amendments{consequences: map[string]func(Case){}, made: map[string]int{}, opening: map[string]bool{},
		waits: map[string]string{}, parked: map[*lane]func() bool{}}
}

// OnAmendment registers the consequences of an amendment. They run on the amendment's own lane, after OnAmend has applied the new
// facts. Other lanes continue when they first wait; the case does not end normally before they have returned.
func (c Case) OnAmendment(stage procedure.Stage, follow func(k Case)) {
	c.consequences[stage.Name] = follow
}

// Amendments returns how often an amendment was made. Use it in conditions for Until and Await.
func (c Case) Amendments(stage procedure.Stage) int { return c.made[stage.Name] }

// observe follows the events that say where the case stands.
func (f *caseState) observe(kind procedure.EventType, payload any) {
	switch p := payload.(type) {
	case procedure.Entered:
		f.segment = p.Segment
	case procedure.Waiting:
		if kind == procedure.WaitClosed {
			delete(f.waits, p.Wait)
			return
		}
		f.waits[p.Wait] = p.What
		if p.Segment != "" {
			f.segment = p.Segment
		}
	}
}

// openNames are the stages and waits that are open.
func (f *caseState) openNames() []string {
	var names []string
	for _, t := range f.open() {
		names = append(names, t.round.stage.Name)
	}
	for _, s := range f.def.Amendments() {
		if f.opening[s.Name] {
			names = append(names, s.Name)
		}
	}
	for _, id := range workflow.DeterministicKeys(f.waits) {
		names = append(names, f.waits[id])
	}
	return names
}

// openAmendment opens the task of an amendment for its decider.
func (c Case) openAmendment(cmd procedure.Command) error {
	stage, _ := c.def.Stage(cmd.Stage)
	stage.Seat = stage.Decider(c.filing.Figures)
	p, err := c.planOn(c.ctx, activities.PlanRequest{Seat: stage.Seat, People: true}, stage.Title+"：核对决定人")
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(p.Holders, func(h procedure.Holder) bool { return h.Unit == cmd.Actor.Unit }) {
		return procedure.NotDecider(stage, stage.Seat)
	}
	if err := c.check(cmd); err != nil { // somebody else may have acted meanwhile
		return err
	}
	if c.segment != "" { // the case stays where it is on the stage bar
		stage.Segment = c.segment
	}
	c.used, c.opening[stage.Name] = true, true
	c.emit(c.ctx, procedure.AmendmentOpened, cmd.Actor, cmd.ID, procedure.Amending{Stage: stage.Name, Title: stage.Title})
	side := c.apart()
	side.amends = true
	c.move(side)
	ctx, _ := workflow.NewDisconnectedContext(c.ctx) // it outlives the command, and ends with the case
	workflow.Go(ctx, func(ctx workflow.Context) { Case{ctx: ctx, lane: side, caseState: c.caseState}.runAmendment(stage) })
	return nil
}

// runAmendment asks the decider, and has the consequences follow.
func (c Case) runAmendment(stage procedure.Stage) {
	defer c.rest(c.lane)
	answer := c.Decide(stage, Until(func() bool { return c.othersRest() && !stage.Amends.Possible(c.state, c.openNames()) }))
	c.opening[stage.Name] = false
	if o, _ := stage.Option(answer); o.Effect == procedure.Forward {
		c.made[stage.Name]++
		c.following++
		if follow := c.consequences[stage.Name]; follow != nil {
			follow(c)
		}
		c.following--
	}
	if !c.over() { // a case that has ended records what is left itself
		c.flush(c.ctx)
	}
}

// othersRest reports whether every other lane waits. Between two stages nothing is open, and that closes no amendment.
func (c Case) othersRest() bool {
	own := 0
	if c.lane.moving {
		own = 1
	}
	return c.moving == own && !c.waking(func(l *lane) bool { return !l.amends })
}

// waking reports whether one of some lanes is about to go on, because what it waits for has come.
func (f *caseState) waking(some func(*lane) bool) bool {
	//workflowcheck:ignore the conditions change nothing, so their order does not matter
	for l, enough := range f.parked {
		if some(l) && enough() {
			return true
		}
	}
	return false
}

// finishAmendments waits for the consequences of amendments that were made.
func (c Case) finishAmendments() {
	if c.following > 0 && !c.lane.amends {
		c.park(nil, "变更", func() bool { return c.following == 0 })
	}
}
