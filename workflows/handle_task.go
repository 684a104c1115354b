package workflows

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// asking tells whether a round still waits for answers.
func (c Case) asking(r *round) bool {
	return slices.ContainsFunc(r.tickets, (*ticket).live) && !r.ended()
}

// follows tells whether one task came after another because the holders act in turn (依次).
func (r *round) follows(o, t *ticket) bool {
	return r.stage.Sign == procedure.InTurn && o.parent != t && slices.Index(r.tickets, o) > slices.Index(r.tickets, t)
}

// urgedOn counts the nudges of one day.
func (t *ticket) urgedOn(day calendar.Date) int {
	n := 0
	for _, at := range t.urges {
		if calendar.DateOf(at) == day {
			n++
		}
	}
	return n
}

// actOnTask carries out an admissible command on a task.
func (c Case) actOnTask(cmd procedure.Command) error {
	if p := c.copies[cmd.Task]; p != nil {
		if !p.read {
			p.read = true
			c.emit(c.ctx, procedure.TaskRead, cmd.Actor, cmd.ID, procedure.Tasked{Task: cmd.Task})
		}
		return nil
	}
	t := c.tickets[cmd.Task]
	switch cmd.Action {
	case procedure.ActRead:
		if !t.read[cmd.Actor.User] {
			t.read[cmd.Actor.User] = true
			c.emit(c.ctx, procedure.TaskRead, cmd.Actor, cmd.ID, procedure.Tasked{Task: t.id})
		}
	case procedure.ActEscalate, procedure.ActExtend, procedure.ActSendBack:
		return c.operate(t, cmd)
	case procedure.ActUrge:
		t.urges = append(t.urges, c.now(c.ctx))
		c.emit(c.ctx, procedure.TaskUrged, cmd.Actor, cmd.ID, procedure.Urged{Task: t.id, Nth: t.urgedOn(calendar.DateOf(c.now(c.ctx)))})
	case procedure.ActTransfer:
		t.holder, t.owner = *cmd.Target, nil
		c.moved(t, cmd)
	case procedure.ActDelegate:
		owner := t.holder
		t.owner, t.holder = &owner, *cmd.Target
		c.moved(t, cmd)
	case procedure.ActAddBefore, procedure.ActAddAfter:
		c.addSigner(t, cmd)
	case procedure.ActRemoveSigner:
		o := c.tickets[cmd.Removed]
		o.state, o.shut = closed, "减签"
		c.emit(c.ctx, procedure.TaskClosed, cmd.Actor, cmd.ID, procedure.Dropped{Task: o.id, Why: o.shut})
		c.awaken(t.round)
	case procedure.ActTakeBack:
		c.takeBack(t, cmd)
	case procedure.ActAnswer:
		if err := c.provided(t, cmd); err != nil {
			return err
		}
		c.answer(t, cmd)
	}
	return nil
}

// provided refuses an answer that stands on something which is not there yet. While the world is asked somebody else may have answered.
func (c Case) provided(t *ticket, cmd procedure.Command) error {
	if t.round.stands == nil || t.owner != nil || t.parent != nil { // advice decides nothing
		return nil
	}
	if err := t.round.stands(c, t.round.stage.Name, cmd.Answer); err != nil {
		return err
	}
	return c.check(cmd)
}

func (c Case) moved(t *ticket, cmd procedure.Command) {
	c.emit(c.ctx, procedure.TaskMoved, cmd.Actor, cmd.ID, procedure.Moved{Task: t.id, How: cmd.Action, Holder: t.holder})
}

// addSigner opens a task for an extra person: before me, my own waits for it; after me, it waits for mine.
func (c Case) addSigner(t *ticket, cmd procedure.Command) {
	kind := before
	if cmd.Action == procedure.ActAddAfter {
		kind = after
	}
	o := c.issueOn(c.ctx, t.round, *cmd.Target, kind, t, cmd.Actor, cmd.ID)
	waits := t
	if kind == after {
		waits = o
	}
	if waits.state != blocked {
		c.block(waits)
	}
}

// block makes a task wait for an extra signer before it, or for its parent.
func (c Case) block(t *ticket) {
	t.state = blocked
	kind := before
	if t.added == after {
		kind = after
	}
	c.emit(c.ctx, procedure.TaskBlocked, procedure.SystemEngine, "", procedure.Tasked{Task: t.id, Text: blockedText[kind]})
}

var blockedText = map[string]string{before: "等加签人先办理", after: "等主办人先办理"}

// takeBack undoes a decision: within its own round the task opens again; after it the whole step is asked again.
func (c Case) takeBack(t *ticket, cmd procedure.Command) {
	own := c.asking(t.round)
	c.reopen(t, "撤回决定", cmd.Actor, cmd.ID)
	if own {
		c.unturn(t)
		return
	}
	c.drop(c.ctx, t, procedure.WhyTakenBack)
	for _, o := range c.on(t.round.lane) { // the next step ends without an answer
		if o.round.opened > t.round.opened {
			o.round.undone = t
			c.move(o.round.lane)
		}
	}
}

// reopen asks the holder of a decided task again; a signer after him waits again.
func (c Case) reopen(t *ticket, why string, by procedure.Actor, command string) {
	t.state, t.answer, t.returnTo, t.mode, t.to = opened, procedure.NoAnswer, "", "", nil
	c.emit(c.ctx, procedure.TaskReopened, by, command, procedure.Tasked{Task: t.id, Text: why})
	for _, o := range t.round.tickets {
		if o.parent == t && o.added == after && o.state == opened {
			c.block(o)
		}
	}
}

// unturn takes a task away from those whose turn had come because of a decision that was taken back (依次).
func (c Case) unturn(t *ticket) {
	r := t.round
	var again []turn
	for _, o := range r.tickets {
		if !r.follows(o, t) || !o.live() {
			continue
		}
		c.drop(c.ctx, o, "前一位已撤回决定")
		if o.added == "" {
			again = append(again, turn{holder: o.holder})
		}
	}
	r.waiting = append(again, r.waiting...)
}

// answer records a decision, or a helper's advice, which goes back to the owner.
func (c Case) answer(t *ticket, cmd procedure.Command) {
	if t.owner != nil {
		t.holder, t.owner = *t.owner, nil
		c.moved(t, cmd)
		return
	}
	t.state, t.answer, t.actor, t.returnTo, t.mode = done, cmd.Answer, cmd.Actor, cmd.ReturnTo, cmd.Mode
	if o, _ := t.round.stage.Option(cmd.Answer); o.To != nil && t.parent == nil {
		t.to = addressed(*cmd.Target)
	}
	var amends *procedure.Amends
	if cmd.Amended != nil {
		amends = c.amend(cmd, t.round.stage)
	}
	c.emit(c.ctx, procedure.TaskAnswered, cmd.Actor, cmd.ID, procedure.Answered{Amends: amends, To: t.to,
		Task: t.id, Stage: t.round.stage.Name, Title: t.round.stage.Title, Round: t.round.n, Holder: t.holder,
		Answer: cmd.Answer, Label: t.label(), ReturnTo: cmd.ReturnTo, Mode: cmd.Mode, Late: t.round.late(c.now(c.ctx))})
	if t.added == after && t.answer == procedure.Object && !t.vetoes() && t.round.stage.Sign != procedure.Collect {
		c.reopen(t.parent, "后加签人不同意，请再作决定", procedure.SystemEngine, "")
	}
	c.awaken(t.round)
}

// addressed is whom an answer names as a task is given to him: a post, or a person whatever his post.
func addressed(h procedure.Holder) *procedure.Holder {
	if h.User != "" {
		h.Role, h.RoleName = "", ""
	}
	return &h
}
