package workflows

import (
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// Revised and joined cases. Only definitions of format 2 have such answers, so no earlier history meets this code.

// joinState is a case's state as a joined case or a lead case (并案).
type joinState struct {
	lead      string // the case that this one is joined to
	leadLane  *lane  // the lane that waits for the lead case
	followers []string
	joinNews  *inbox
}

// applyAnswerEffects applies what an answer does besides moving the case on. A payment makes the case irrevocable. A revision
// recomputes the clocks and releases the joined cases. A join (并案) blocks in awaitLead. before is the form as the stage saw it.
func (c flowCase) applyAnswerEffects(s *flow.Stage, r *round, before flow.Values) {
	a := s.Answer(r.answer)
	if a != nil && a.Pays {
		c.Forbid()
	}
	switch {
	case r.facts == nil:
	case len(s.Updates) > 0:
		c.followUpdate(before)
	case a == nil || len(a.Revises) == 0:
		c.moveClockStarts(before, c.matter.Values)
	}
	switch {
	case a == nil || c.isOver():
	case len(a.Revises) > 0:
		c.recomputeClocks(before, before.With(c.matter.Values...))
		c.notifyFollowers(procedure.JoinReleased) // their subject may differ now, and a complaint must stay hidden from them
	case a.Joins:
		if i := slices.IndexFunc(r.tasks, func(t *task) bool { return t.state == taskDone && t.joins != "" }); i >= 0 {
			c.awaitLead(r.tasks[i].joins)
		}
	}
}

// recomputeClocks gives each running clock the period and the latest day of the revised form, counted from its start.
func (c flowCase) recomputeClocks(before, after flow.Values) {
	c.moveClockStarts(before, after)
	for _, def := range c.flow.Clocks {
		k, period := c.runningClock(def.Name), after.Period(def.Within).Length()
		until := after.Get(def.Until)
		if k == nil || period == before.Period(def.Within).Length() && until.Is == before.Get(def.Until).Is {
			continue
		}
		c.redateClock(k, "更正", k.countedFrom(k.started, calendar.Within(period)))
		c.limitClock(k, until)
	}
}

// moveClockStarts makes each running clock whose `from` date has been entered or changed count from that day. It keeps its length.
func (c flowCase) moveClockStarts(before, after flow.Values) {
	for _, def := range c.flow.Clocks {
		k, from := c.runningClock(def.Name), after.Get(def.From)
		if k == nil || from.Is == "" || from.Is == before.Get(def.From).Is {
			continue
		}
		start := c.parseDate(from).Start()
		anchor := k.deadline.Anchor.Add(start.Sub(k.started)) // an extension in another unit counts from the first deadline
		k.started = start
		c.redateClock(k, "更正", k.countedFrom(anchor, k.deadline.Rule))
	}
}

// awaitLead joins the case to the lead case (并案) and waits, with its clocks paused, until the lead case ends this one or the two
// are separated.
func (c flowCase) awaitLead(lead string) {
	c.lead, c.leadLane = lead, c.lane
	c.emit(c.ctx, procedure.CaseJoined, procedure.SystemEngine, "", procedure.Joined{Into: lead})
	var paused []string
	for _, def := range c.flow.Clocks {
		if k := c.runningClock(def.Name); k != nil && !k.held {
			c.Pause(def.Name, "并案办理", "")
			paused = append(paused, def.Name)
		}
	}
	if c.signalJoin(lead, procedure.JoinAdded) != nil && c.lead != "" && !c.isOver() {
		c.undoJoin(procedure.SystemEngine, "", lead+" 已经结束")
	}
	c.Await(procedure.Waiting{What: procedure.WaitJoined, For: "一并办理的 " + lead + " 办结", Court: procedure.Time, Outside: true},
		func() bool { return c.lead == "" })
	if c.outcome == nil || c.outcome.State != procedure.Completed {
		_ = c.signalJoin(lead, procedure.JoinRemoved) // one that has ended need not know
	}
	for _, name := range paused {
		c.Resume(name)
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

// receiveJoins starts the coroutine that applies the signals between joined cases (并案).
func (c Case) receiveJoins() {
	c.joinNews = openInbox(c.ctx, procedure.JoinSignal)
	workflow.Go(c.ctx, func(ctx workflow.Context) {
		k := Case{ctx: ctx, lane: &lane{}, caseState: c.caseState}
		for workflow.Await(ctx, func() bool { return c.joinNews.Len() > 0 && !c.isOver() }) == nil {
			k.applyJoinSignals()
			if !k.isOver() {
				k.flush(ctx)
			}
		}
	})
}

// applyJoinSignals applies the pending JoinSignals. A lead case adds or removes a follower; a joined case is completed or released.
func (c Case) applyJoinSignals() {
	for n := (procedure.JoinNews{}); !c.isOver() && c.joinNews.ReceiveAsync(&n); {
		follows := slices.Contains(c.followers, n.Case)
		switch {
		case n.Event == procedure.JoinAdded && !follows:
			c.followers = append(c.followers, n.Case)
			c.emit(c.ctx, procedure.CaseJoined, procedure.SystemEngine, "", procedure.Joined{Case: n.Case})
		case n.Event == procedure.JoinRemoved && follows:
			c.followers = slices.DeleteFunc(c.followers, func(number string) bool { return number == n.Case })
			c.emit(c.ctx, procedure.CaseJoined, procedure.SystemEngine, "", procedure.Joined{Case: n.Case, Undone: true})
		case n.Case != c.lead:
		case n.Event == procedure.JoinCompleted:
			c.setOutcome(procedure.Outcome{State: procedure.Completed, Result: "已与同一件事一并答复、办结"}, procedure.SystemEngine, "")
		case n.Event == procedure.JoinReleased:
			c.undoJoin(procedure.SystemEngine, "", n.Case+" 作了更正，或者没有办成就结束了")
		}
	}
}

// notifyFollowers signals a change to every case that is joined to this one.
func (c Case) notifyFollowers(change procedure.JoinChange) {
	for _, number := range slices.Clone(c.followers) {
		_ = c.signalJoin(number, change)
	}
}

// closeJoins signals joined cases (并案) to complete if state is Completed, else to go on alone. Joins not yet recorded are released.
func (c Case) closeJoins(state procedure.CaseState) {
	if c.joinNews == nil {
		return
	}
	change := procedure.JoinReleased
	if state == procedure.Completed {
		change = procedure.JoinCompleted
	}
	c.notifyFollowers(change)
	for n := (procedure.JoinNews{}); c.joinNews.ReceiveAsync(&n); {
		if n.Event == procedure.JoinAdded {
			_ = c.signalJoin(n.Case, procedure.JoinReleased)
		}
	}
}

// escalateAtOnce records the escalation of the late task t to its superior now, if it has one. Emergencies do not wait a working day.
func (c Case) escalateAtOnce(t *task) {
	if p, concerned := c.reminderFor(t, procedure.RungEscalate); concerned && p.To != nil {
		c.emit(c.ctx, procedure.TaskReminded, procedure.SystemClock, "", p)
	}
}
