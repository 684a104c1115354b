package caserun

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file applies a user's command to a task, such as answering it, handing it to somebody else, adding a co-signer
// or taking an answer back.

func (c Case) isAwaitingAnswers(r *Round) bool {
	return slices.ContainsFunc(r.tasks, (*task).isLive) && !r.hasEnded()
}

// comesAfter reports whether task o comes after t in a stage whose holders act in turn (依次).
func (r *Round) comesAfter(o, t *task) bool {
	return r.stage.Sign == procedure.InTurn && o.parent != t && slices.Index(r.tasks, o) > slices.Index(r.tasks, t)
}

func (t *task) countUrgesOnDay(day calendar.Date) int {
	n := 0
	for _, at := range t.urges {
		if calendar.DateOf(at) == day {
			n++
		}
	}
	return n
}

// actOnTask applies a validated command to its task, or marks a copy (抄送) as read.
func (c Case) actOnTask(cmd procedure.Command) error {
	if p := c.copies[cmd.Task]; p != nil {
		if !p.read {
			p.read = true
			c.emit(c.ctx, procedure.TaskRead, cmd.Actor, cmd.ID, procedure.Tasked{Task: cmd.Task})
		}
		return nil
	}

	t := c.tasks[cmd.Task]
	switch cmd.Action {
	case procedure.ActRead:
		if !t.read[cmd.Actor.User] {
			t.read[cmd.Actor.User] = true
			c.emit(c.ctx, procedure.TaskRead, cmd.Actor, cmd.ID, procedure.Tasked{Task: t.id})
		}
		if t.unmanned { // the post was filled before the case was notified
			c.resumeTask(t)
		}
	case procedure.ActEscalate, procedure.ActExtend, procedure.ActSendBack:
		return c.applyRepair(t, cmd)
	case procedure.ActUrge:
		c.urge(cmd)
	case procedure.ActTransfer:
		t.owner = nil
		c.moveTask(t, *cmd.Target, cmd, nil)
	case procedure.ActDelegate:
		t.owner = new(t.holder)
		c.moveTask(t, *cmd.Target, cmd, nil)
	case procedure.ActAddBefore, procedure.ActAddAfter:
		c.addSigner(t, cmd)
	case procedure.ActRemoveSigner:
		o := c.tasks[cmd.Removed]
		c.noteMissedDeadline(c.ctx, o)
		c.emit(c.ctx, procedure.TaskClosed, cmd.Actor, cmd.ID,
			o.close(procedure.DropUnneeded, procedure.WhySignerRemoved))
		c.wakeRound(t.round)
	case procedure.ActTakeBack:
		c.takeBack(t, cmd)
	case procedure.ActAnswer:
		if err := c.checkPrecondition(t, cmd); err != nil {
			return err
		}
		if cmd.Confirmer != nil {
			c.proposeAnswer(t, cmd)
			return nil
		}
		c.applyAnswer(t, cmd)
	}

	return nil
}

// urge reminds the holders of a command's tasks. It skips the tasks in cmd.Others that can no longer be urged.
func (c Case) urge(cmd procedure.Command) {
	for i, id := range append([]string{cmd.Task}, cmd.Others...) {
		cmd.Task = id
		if i > 0 && c.checkCommand(cmd) != nil {
			continue
		}
		t := c.tasks[id]
		t.urges = append(t.urges, c.now(c.ctx))
		c.emit(c.ctx, procedure.TaskUrged, cmd.Actor, cmd.ID, procedure.Urged{
			Task: t.id,
			Nth:  t.countUrgesOnDay(calendar.DateOf(c.now(c.ctx))),
		})
	}
}

// checkPrecondition refuses an answer if the round's precondition fails or cmd became invalid. Delegates and added
// signers are exempt.
func (c Case) checkPrecondition(t *task, cmd procedure.Command) error {
	if t.round.precondition == nil || t.owner != nil || t.parent != nil { // advice decides nothing
		return nil
	}
	if err := t.round.precondition(c, t.round.stage.Name, cmd.Answer); err != nil {
		return err
	}
	return c.checkCommand(cmd)
}

// moveTask gives a task to another holder, or a new user in the same post, and records that with the recusal that
// caused it, if any. A missed deadline stays with the former holder, and the new holder of an overdue task gets a
// deadline of their own.
func (c Case) moveTask(t *task, to procedure.Holder, cmd procedure.Command, recused *procedure.Recused) {
	late := c.noteMissedDeadline(c.ctx, t)
	// A newly appointed holder does not inherit the delay.
	if clock := t.round.clock; clock != nil && cmd.Action == procedure.ActReseat && cmd.Seats[0].Newcomer {
		_, late = clock.missed[to]
		delete(clock.missed, to)
	}
	if late && cmd.Actor.User != "" && t.holder.IsHeldBy(cmd.Actor) {
		t.round.clock.notePassedOn(cmd.Actor.User, t.holder)
	}

	t.round.clock.inheritDelay(to)
	t.holder = to
	p := procedure.Moved{
		Task:     t.id,
		How:      cmd.Action,
		Holder:   to,
		Seat:     t.postIfNotHolder(),
		Recused:  recused,
		Deadline: c.startHolderDeadline(c.ctx, t),
	}

	p.Late = late && p.Deadline != nil
	if cmd.Action == procedure.ActReseat {
		p.EmptyOffice = cmd.Seats[0].EmptyOffice()
	}
	c.emit(c.ctx, procedure.TaskMoved, cmd.Actor, cmd.ID, p)
}

// addSigner opens a task for an added signer. With ActAddBefore t waits for the signer; with ActAddAfter the
// signer waits for t.
func (c Case) addSigner(t *task, cmd procedure.Command) {
	kind := addedBefore
	if cmd.Action == procedure.ActAddAfter {
		kind = addedAfter
	}
	c.noteMissedDeadline(c.ctx, t)
	o := &task{round: t.round, seat: *cmd.Target, post: *cmd.Target, holder: *cmd.Target, added: kind, parent: t}
	c.openTask(c.ctx, o, cmd.Actor, cmd.ID)
	waits := t
	if kind == addedAfter {
		waits = o
	}
	if waits.state != taskBlocked {
		c.blockTask(waits)
	}
}

// blockTask marks t as blocked, and records that it waits for a signer added before it or, if t was added after a
// task, for that task.
func (c Case) blockTask(t *task) {
	t.state = taskBlocked
	kind := addedBefore
	if t.added == addedAfter {
		kind = addedAfter
	}
	c.emit(c.ctx, procedure.TaskBlocked, procedure.SystemEngine, "",
		procedure.Tasked{Task: t.id, Text: blockedText[kind]})
}

var blockedText = map[string]string{addedBefore: "待加签人先行办理", addedAfter: "待主办人先行办理"}

// takeBack undoes an answer (撤回). If its round is still open the task reopens; otherwise the next step ends, and the
// answer's stage is asked again.
func (c Case) takeBack(t *task, cmd procedure.Command) {
	own := c.isAwaitingAnswers(t.round)
	c.reopenTask(t, "撤回决定", cmd.Actor, cmd.ID)
	if own {
		c.revokeLaterTurns(t)
		return
	}
	c.dropTask(c.ctx, t, procedure.DropTakenBack, "决定已撤回，本环节重新办理")
	for _, o := range c.openTasksOn(t.round.lane) { // the next step ends without an answer
		if o.round.opened > t.round.opened {
			o.round.undone = t
			c.markBusy(o.round.lane)
		}
	}
}

// reopenTask clears a task's answer and opens it again. A signer added after it is blocked again.
func (c Case) reopenTask(t *task, why string, by procedure.Actor, command string) {
	t.state = taskOpen
	t.answer = procedure.NoAnswer
	t.returnTo = ""
	t.mode = ""
	t.to = nil
	t.also = nil
	c.emit(c.ctx, procedure.TaskReopened, by, command, procedure.Tasked{Task: t.id, Text: why})
	for _, o := range t.round.tasks {
		if o.parent == t && o.added == addedAfter && o.state == taskOpen {
			c.blockTask(o)
		}
	}
}

// revokeLaterTurns closes the tasks that followed an answer that was taken back (依次), and queues their holders again.
func (c Case) revokeLaterTurns(t *task) {
	r := t.round
	var again []assignment
	for _, o := range r.tasks {
		if !r.comesAfter(o, t) || !o.isLive() {
			continue
		}
		c.dropTask(c.ctx, o, procedure.DropUnneeded, procedure.WhySignerTookBack)
		if o.added == "" {
			again = append(again, assignment{Holder: o.holder})
		}
	}
	r.waiting = append(again, r.waiting...)
}

// applyAnswer records the answer to a task, applies the corrected form that came with it, and wakes the round. A
// helper's answer only returns the task to its owner. An objection by a signer added afterwards reopens the original
// task, unless it is a veto.
func (c Case) applyAnswer(task *task, cmd procedure.Command) {
	if task.owner != nil {
		owner := *task.owner
		task.owner = nil
		c.moveTask(task, owner, cmd, nil)
		return
	}

	if task.unmanned && cmd.Action == procedure.ActAnswer { // the post was filled before the case was notified
		c.resumeTask(task)
	}
	task.happened = cmd.Happened
	if task.happened == nil || task.isLate(task.happened.Time()) {
		c.noteMissedDeadline(c.ctx, task)
	}

	task.state = taskDone
	task.answer = cmd.Answer
	task.actor = cmd.Actor
	task.returnTo = cmd.ReturnTo
	task.mode = cmd.Mode
	c.noteFiling(task, cmd)

	if o, _ := task.round.stage.Option(cmd.Answer); o.To != nil && task.parent == nil {
		task.to = asAssignee(*cmd.Target)
		for _, h := range cmd.AlsoTo {
			task.also = append(task.also, *asAssignee(h))
		}
	}

	task.joins = cmd.Join
	var amends *procedure.Amends
	switch {
	case cmd.Correction != nil:
		c.correction.pending.last = cmd
	case cmd.HeldFacts != nil:
		c.correction.pending.renewFacts(cmd.HeldFacts)
	case cmd.Amended != nil:
		amends = c.applyForm(cmd, task.round.stage)
		task.round.facts = cmd.Amended.Facts
		if !cmd.Amended.Clerical {
			c.rewrites++
			task.round.lane.section.lapseAnswers()
		}
	}

	c.emit(c.ctx, procedure.TaskAnswered, cmd.Actor, cmd.ID, procedure.Answered{
		Amends:   amends,
		To:       task.to,
		AlsoTo:   task.also,
		Covers:   cmd.Covers,
		Task:     task.id,
		Stage:    task.round.stage.Name,
		Title:    task.round.stage.Title,
		Round:    task.round.n,
		Holder:   task.holder,
		Answer:   cmd.Answer,
		Label:    task.label(),
		ReturnTo: cmd.ReturnTo,
		Mode:     cmd.Mode,
		Late:     c.isAnswerLate(task, cmd),
		Happened: cmd.Happened,
		Public:   cmd.Public,
		Minutes:  cmd.Minutes,
	})
	c.copyBackfill(cmd)

	if task.added == addedAfter && task.answer == procedure.Object && !task.vetoes() &&
		task.round.stage.Sign != procedure.Collect {
		c.reopenTask(task.parent, "后加签人不同意，请再作决定", procedure.SystemEngine, "")
		c.resumeTask(task.parent)
	}

	c.wakeRound(task.round)
}

// asAssignee returns the holder to whom an answer assigns the case. For a named person it drops the role, so that the
// person can act in any post.
func asAssignee(h procedure.Holder) *procedure.Holder {
	if h.User != "" {
		h.Role, h.RoleName = "", ""
	}
	return &h
}
