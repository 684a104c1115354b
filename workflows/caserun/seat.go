package caserun

import (
	"fmt"
	"slices"

	"gongzhi/activities"
	"gongzhi/internal/procedure"
)

// A stage names who must act by a rule called a seat, such as "the head of the applicant's street". This file turns the
// people that the rule finds (holders) into tasks. It also handles vacant posts, and people who are barred (recused)
// because the case concerns them.

// assignment is a place in a stage: who holds it, and what prevents them from acting.
type assignment = procedure.Assignment

// assignmentsOf returns each holder of a plan together with whether it is vacant or recused.
func assignmentsOf(p activities.Plan) []assignment {
	list := make([]assignment, len(p.Holders))
	for i, h := range p.Holders {
		list[i] = assignment{Holder: h, Vacant: slices.Contains(p.Unmanned, i)}
		if n := slices.IndexFunc(p.Recused, func(r procedure.Recused) bool { return r.From == h }); n >= 0 {
			list[i].Recused = &p.Recused[n]
		}
	}
	return list
}

// excludesApplicant reports whether the applicant is recused from a stage. Like the server, it uses the stage as
// declared, although a case may assign it to another post.
func (c Case) excludesApplicant(asked procedure.Stage) bool {
	if declared, known := c.def.Stage(asked.Name); known {
		asked = declared
	}
	return c.def.ExcludesApplicant(asked, c.filing.Initiator.Role)
}

// chooseSeat returns the seat of a stage, with the role Stage.Fallback if nobody holds it. A case that goes back keeps
// the seat that has answered.
func (c Case) chooseSeat(stage procedure.Stage) procedure.Seat {
	if r := c.findEarlierRound(stage); r != nil && !r.ended.IsZero() {
		return r.stage.Seat
	}
	seat := stage.Seat
	if !c.Seats().IsManned(seat) {
		seat.Role = stage.Fallback
	}
	return seat
}

// IsManned reports whether somebody holds a seat today.
func (c Seats) IsManned(seat procedure.Seat) bool {
	p, _ := c.resolvePlan(activities.PlanRequest{Seat: seat, People: true}, "核对岗位")
	return len(p.Unmanned) < len(p.Holders)
}

// openTasks opens a round's task for each holder, or for the first only where they act in turn. A holder whose earlier
// answer is kept gets none. Without any holder, or with too few for a quorum, it opens a vacant task, so that the stage
// is never skipped.
func (c Case) openTasks(r *Round, p activities.Plan, a askOptions) {
	for _, s := range assignmentsOf(p) {
		kept := findKeptAnswer(a.keptAnswers, s.Holder)
		switch {
		case kept != nil:
			kept.round = r
			r.tasks = append(r.tasks, kept)
		case r.stage.Sign == procedure.InTurn && len(r.tasks) > 0:
			r.waiting = append(r.waiting, s)
		case a.takenBack != nil && a.takenBack.seat == s.Holder:
			// the task may have been transferred, so reuse its holder
			c.openTask(c.ctx, &task{
				round:  r,
				seat:   s.Holder,
				post:   a.takenBack.post,
				holder: a.takenBack.holder,
			}, procedure.SystemEngine, "")
		default:
			c.openSeatTask(r, s, "")
		}
	}
	if len(p.Holders) == 0 { // no such post anywhere: somebody must be found, the case must not pass in silence
		c.openSeatTask(r, assignment{Holder: procedure.NoPost(c.filing.District, r.stage.Seat.Role), Vacant: true}, "")
	}
	c.openMissingSeat(r, "")
}

// openSeatTask opens the task for s's holder or, after a recusal, for the substitute post. If nobody can act on the
// task, it is marked as unmanned, which raises an incident; it is never skipped.
func (c Case) openSeatTask(r *Round, s assignment, command string) {
	t := &task{round: r, seat: s.Holder, post: s.Holder, holder: s.Holder}
	if s.Recused != nil && s.Recused.To != nil {
		t.post = *s.Recused.To
		t.holder = *s.Recused.To
		t.recused = s.Recused
	}
	c.openTask(c.ctx, t, procedure.SystemEngine, command)
	if s.Vacant || (s.Recused != nil && s.Recused.To == nil) {
		c.markUnmanned(t, s.Recused, "")
	}
}

// markUnmanned records that no user can act on a task, and why: its post is vacant or missing, or its
// holders are recused.
func (c Case) markUnmanned(t *task, recused *procedure.Recused, command string) {
	p := procedure.Unmanned(t.id, t.holder, recused)
	if recused == nil && t.holder.IsMissing() && (t.round.hasQuorumRule() || t.round.stage.Seat.Everyone) {
		p.Text = fmt.Sprintf("担任%s的人员不足，任命后待办自动送达", t.holder.Role.Title())
	}
	t.unmanned = true
	c.emit(c.ctx, procedure.TaskUnmanned, procedure.SystemEngine, command, p)
}

// isForMissingPost reports whether a task stands, or stood, for a post that no unit had when its stage opened.
func (t *task) isForMissingPost() bool {
	return t.holder.IsMissing() && (t.isLive() || t.cause == procedure.DropSeated)
}

// newAssignments returns the assignments in places whose holder has neither a task nor a queued turn in the round.
func (r *Round) newAssignments(places []assignment) []assignment {
	return slices.DeleteFunc(slices.Clone(places), func(s assignment) bool {
		return slices.ContainsFunc(r.waiting, func(o assignment) bool { return o.Holder.IsSame(s.Holder) }) ||
			slices.ContainsFunc(r.tasks, func(o *task) bool {
				return o.added == "" && !o.seat.IsMissing() && o.seat.IsSame(s.Holder)
			})
	})
}

// checkReseat refuses an ActReseat that is out of date. The server derives these commands from
// projections, which may lag.
func (c Case) checkReseat(cmd procedure.Command) error {
	switch t := c.tasks[cmd.Task]; {
	case c.IsOver():
		return procedure.CaseOver()
	case cmd.Gone != nil && !c.opening[cmd.Gone.Stage]:
		return nil
	case t == nil || !c.isAwaitingAnswers(t.round):
	case t.isForMissingPost() && len(t.round.newAssignments(cmd.Seats)) > 0:
		return nil
	case t.isLive() && !t.holder.IsMissing() && len(cmd.Seats) == 1 && cmd.Seats[0].Holder.IsSame(t.holder):
		// Holders are compared without their names, because the unit may have been renamed.
		return nil
	}
	return procedure.Errorf(procedure.Conflict, "seat.stale", "本待办已发生变化，无需调整办理人。")
}

// reseat applies a change of staff to a task: its post was filled or vacated, or its holders became
// parties to the case.
func (c Case) reseat(cmd procedure.Command) {
	if cmd.Gone != nil {
		c.learnOfGone(*cmd.Gone, cmd.ID)
		return
	}

	t := c.tasks[cmd.Task]
	if t.isForMissingPost() {
		c.fillPosts(t, cmd)
		return
	}

	switch s := cmd.Seats[0]; {
	case s.Recused != nil && s.Recused.To != nil:
		to := *s.Recused.To
		if back := to == t.post || (t.owner != nil && to == *t.owner); !back && t.parent == nil {
			t.post = to
		}
		t.owner, t.recused = nil, s.Recused
		c.moveTask(t, to, cmd, s.Recused)
	case s.Restored != nil:
		t.post, t.recused = *s.Restored, nil
		c.moveTask(t, t.post, cmd, nil)
	case s.Vacant || s.Recused != nil:
		c.noteMissedDeadline(c.ctx, t)
		c.markUnmanned(t, s.Recused, cmd.ID)
	default:
		c.moveTask(t, t.holder, cmd, nil)
	}
}

// fillPosts closes the placeholder task of a post that no unit had, and opens a task for every unit that has the post
// now. It also serves units that get the post after the placeholder was closed.
func (c Case) fillPosts(missing *task, cmd procedure.Command) {
	r := missing.round
	places := r.newAssignments(cmd.Seats)
	if missing.isLive() {
		dropped := missing.close(procedure.DropSeated, "岗位已经任命，改交任职的单位办理")
		c.emit(c.ctx, procedure.TaskClosed, procedure.SystemEngine, cmd.ID, dropped)
	}
	for _, s := range places {
		if r.stage.Sign == procedure.InTurn && slices.ContainsFunc(r.tasks, (*task).isLive) {
			r.waiting = append(r.waiting, s)
			continue
		}
		c.openSeatTask(r, s, cmd.ID)
	}
	c.openMissingSeat(r, cmd.ID)
}

// Entrust has agentFor name the person who does a stage in place of its post, or nil.
func (c Seats) Entrust(agentFor func(procedure.Stage) *procedure.Holder) { c.entrusted = agentFor }

// ReassignEntrusted replaces each open task of an entrusted stage that the function of Entrust now gives to somebody
// else. Its deadline stays.
func (c Seats) ReassignEntrusted(isEntrusted func(stage string) bool) {
	for _, t := range c.liveTasks() {
		stage := t.round.stage
		if !isEntrusted(stage.Name) || t.added != "" || t.state != taskOpen {
			continue
		}
		p, ok := c.resolvePlan(activities.PlanRequest{
			Seat:   stage.Seat,
			Person: c.entrusted(stage),
			People: true,
		}, stage.Title+"：核对办理人")
		if ok && t.isLive() && len(p.Holders) > 0 && !t.seat.IsSame(p.Holders[0]) {
			c.dropTask(c.ctx, t, procedure.DropUnneeded, WhyReplaced)
			c.openTasks(t.round, p, askOptions{})
		}
	}
}
