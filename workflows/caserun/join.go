package caserun

import (
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
)

// A case can be joined to an earlier case about the same problem (并案), called the lead case, and then waits for its
// result. Joining exists only since format 2 of definitions, so no older workflow history replays this code.

// joinState is a case's state as a joined case or a lead case (并案).
type joinState struct {
	lead      string // the case that this one is joined to
	leadLane  *Lane  // the lane that waits for the lead case
	followers []string
	joinNews  *inbox
}

// AwaitLead joins the case to the lead case (并案) and waits, with the named clocks paused, until the lead case ends
// this one or the two are separated.
func (c Control) AwaitLead(lead string, clocks []string) {
	c.lead, c.leadLane = lead, c.lane
	c.emit(c.ctx, procedure.CaseJoined, procedure.SystemEngine, "", procedure.Joined{Into: lead})
	var paused []string
	for _, name := range clocks {
		if clock := c.RunningClock(name); clock != nil && !clock.held {
			c.Deadlines().Pause(name, "并案办理", "")
			paused = append(paused, name)
		}
	}

	if c.signalJoin(lead, procedure.JoinAdded) != nil && c.lead != "" && !c.IsOver() {
		c.undoJoin(procedure.SystemEngine, "", lead+" 已结束")
	}

	c.Await(procedure.Waiting{
		What:         procedure.WaitJoined,
		For:          "一并办理的 " + lead + " 办结",
		AwaitedParty: procedure.Time,
		Outside:      true,
	}, func() bool { return c.lead == "" })

	if c.outcome == nil || c.outcome.State != procedure.Completed {
		_ = c.signalJoin(lead, procedure.JoinRemoved) // one that has ended need not know
	}
	for _, name := range paused {
		c.Deadlines().Resume(name)
	}
}

// isJoined reports whether the case waits for a lead case.
func (c Control) isJoined() bool { return c.lead != "" }

// LeaveLead separates the case from its lead case, if it has one.
func (c Control) LeaveLead(why string) {
	if c.isJoined() {
		c.undoJoin(procedure.SystemEngine, "", why)
	}
}

// undoJoin records that the case is no longer joined to its lead case, and wakes its lane.
func (c Case) undoJoin(by procedure.Actor, command, why string) {
	c.emit(c.ctx, procedure.CaseJoined, by, command, procedure.Joined{Into: c.lead, Undone: true, Why: why})
	c.lead = ""
	c.markBusy(c.leadLane)
}

// signalJoin sends a JoinSignal to the case with this number. It fails if that case has ended.
func (c Case) signalJoin(number string, change procedure.JoinChange) error {
	ctx, cancel := workflow.NewDisconnectedContext(c.ctx)
	defer cancel()
	news := procedure.JoinNews{Case: c.filing.Case, Event: change}
	return sendSignal(ctx, number, procedure.JoinSignal, news).Get(ctx, nil)
}

// ReceiveJoins starts the coroutine that applies the signals between joined cases (并案), unless it is running already.
func (c Control) ReceiveJoins() {
	if c.joinNews != nil {
		return
	}
	c.joinNews = openInbox(c.ctx, procedure.JoinSignal)
	workflow.Go(c.ctx, func(ctx workflow.Context) {
		lane := c.inCoroutine(ctx, &Lane{})
		for workflow.Await(ctx, func() bool { return c.joinNews.Len() > 0 && !c.IsOver() }) == nil {
			lane.applyJoinSignals()
			lane.Flush()
		}
	})
}

// applyJoinSignals applies the pending JoinSignals. A lead case adds or removes a follower; a joined case is
// completed or released.
func (c Case) applyJoinSignals() {
	for n := (procedure.JoinNews{}); !c.IsOver() && c.joinNews.ReceiveAsync(&n); {
		follows := slices.Contains(c.followers, n.Case)
		switch {
		case n.Event == procedure.JoinAdded && !follows:
			c.followers = append(c.followers, n.Case)
			c.emit(c.ctx, procedure.CaseJoined, procedure.SystemEngine, "", procedure.Joined{Case: n.Case})
		case n.Event == procedure.JoinRemoved && follows:
			c.followers = slices.DeleteFunc(c.followers, func(number string) bool { return number == n.Case })
			c.emit(c.ctx, procedure.CaseJoined, procedure.SystemEngine, "",
				procedure.Joined{Case: n.Case, Undone: true})
		case n.Case != c.lead:
		case n.Event == procedure.JoinCompleted:
			c.setOutcome(procedure.Outcome{
				State:  procedure.Completed,
				Result: "已与同一事项的办件一并答复、办结",
			}, procedure.SystemEngine, "")
		case n.Event == procedure.JoinReleased:
			c.undoJoin(procedure.SystemEngine, "", n.Case+" 已更正，或未办成即结束")
		}
	}
}

// NotifyFollowers signals a change to every case that is joined to this one.
func (c Control) NotifyFollowers(change procedure.JoinChange) {
	for _, number := range slices.Clone(c.followers) {
		_ = c.signalJoin(number, change)
	}
}

// CloseJoins signals joined cases (并案) to complete if state is Completed, else to go on alone. Joins not yet
// recorded are released.
func (c Control) CloseJoins(state procedure.CaseState) {
	if c.joinNews == nil {
		return
	}
	change := procedure.JoinReleased
	if state == procedure.Completed {
		change = procedure.JoinCompleted
	}
	c.NotifyFollowers(change)
	for n := (procedure.JoinNews{}); c.joinNews.ReceiveAsync(&n); {
		if n.Event == procedure.JoinAdded {
			_ = c.signalJoin(n.Case, procedure.JoinReleased)
		}
	}
}
