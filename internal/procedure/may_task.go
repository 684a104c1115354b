package procedure

import (
	"slices"
	"time"

	"gongzhi/calendar"
)

// This file has the permission checks for commands on a single task, such as answering or transferring it.

// checkTaskAction is the part of May for a command on a task: it checks the task's state, the actor and the
// action's own rules.
func (d Snapshot) checkTaskAction(c Command) *Error {
	t := d.findTask(c.Task)
	if t == nil {
		return NoTask()
	}

	switch c.Action {
	case ActTakeBack:
		return d.checkTakeBack(*t, c.Actor)
	case ActRemoveSigner: // also after one's own decision, while the signer after it has not acted
		return d.checkRemoveSigner(*t, c.Actor)
	case ActAnswer, ActTransfer, ActDelegate, ActAddBefore, ActAddAfter, ActUrge, ActRead, ActEscalate, ActExtend,
		ActSendBack, ActReply:
	default:
		return errUnknownAction(c.Action)
	}

	if !t.Live || t.Late {
		return t.errClosed(c.Actor)
	}

	switch c.Action {
	case ActUrge:
		return t.checkUrge(d.Now)
	case ActEscalate, ActExtend, ActSendBack:
		if err := d.checkPost(c); err != nil {
			return err
		}
		return d.checkOperatorAction(*t, c)
	}

	if err := d.checkActsForHolder(*t, c); err != nil {
		return err
	}

	switch c.Action {
	case ActAnswer:
		return d.checkAnswer(*t, c)
	case ActReply:
		return d.Objections.checkReply(c)
	case ActTransfer, ActDelegate, ActAddBefore, ActAddAfter:
		if (t.Owner != nil && c.Actor.Role != Operator) || (t.Parent != "" && c.Action != ActTransfer) {
			return Errorf(Conflict, "task.added", "加签或协办的待办不支持%s。", c.Action.Title())
		}
		// the assessment would be outdated when the signer answers
		if c.Action == ActAddAfter && t.Stage.Name == ConfirmationStage {
			return Errorf(Conflict, "correction.add_after",
				"更正须根据办件的当前情况确认，不支持后加签。如需先听取他人意见，请使用「前加签」。")
		}
	}

	return nil
}

// CheckHolder returns nil if the actor may work on a task, and the refusal otherwise. It ignores whether the
// case is suspended.
func (d Snapshot) CheckHolder(task string, by Actor) *Error {
	c := Command{Action: ActAnswer, Task: task, Actor: by}
	d.Suspended = nil
	if err := d.checkCaseActive(c); err != nil {
		return err
	}
	t := d.findTask(task)
	switch {
	case t == nil:
		return NoTask()
	case !t.Live || t.Late:
		return t.errClosed(by)
	}
	return d.checkActsForHolder(*t, c)
}

// checkActsForHolder refuses c unless its actor holds the task or is the holder's deputy. It makes six exceptions: an
// operator may transfer any task (改派), an administrator may transfer the tasks of a departed user (交接), the owner
// of a delegated task may read it, a resident may give the answers that are open to residents, the system that of a
// stage with EndsWhenReady, and a clerk's task is shared: see Clerking.HoldTasks.
func (d Snapshot) checkActsForHolder(t TaskSnapshot, c Command) *Error {
	switch {
	case t.Holder.IsHeldBy(c.Actor),
		c.Action == ActTransfer && slices.Contains(d.Procedure.Posts(ActTransfer), c.Actor.Role),
		c.Action == ActTransfer && c.Actor.Role == Admin && c.Leaver != "" && c.Leaver == t.Holder.User,
		c.Action == ActAnswer && d.Procedure.Clerks.isSharedWith(t, c.Actor),
		c.Action == ActAnswer && c.Actor == SystemEngine && t.Stage.EndsWhenReady,
		c.Action == ActRead && t.Owner != nil && t.Owner.IsHeldBy(c.Actor),
		c.Action == ActAnswer && c.Actor.Role == Resident && slices.ContainsFunc(t.Answers(), func(o Option) bool {
			return o.Answer == c.Answer && (o.Applicant || (o.IsCallBack() && d.Initiator.Role == Resident))
		}):
		return nil
	}
	return NotHolder(t.Holder)
}

// errClosed returns the refusal that tells listener why the task takes no more answers.
func (t TaskSnapshot) errClosed(listener Actor) *Error {
	if t.Done {
		return AnsweredBefore(t.User, t.Name, t.Label, listener)
	}
	return TaskClosedUnanswered(t.Shut)
}

// checkAnswer refuses an answer that the task does not offer or cannot take now: the task is blocked, objections are
// unanswered, the actor has already co-signed this round, or there is no stage to return to.
func (d Snapshot) checkAnswer(t TaskSnapshot, c Command) *Error {
	if t.Blocked {
		return TaskWaits()
	}
	if err := d.checkNotHeld(t); err != nil {
		return err
	}
	if !slices.ContainsFunc(t.Answers(), func(o Option) bool { return o.Answer == c.Answer }) {
		return Errorf(Invalid, "answer.unknown", "本待办无此选项。")
	}
	if t.Owner != nil || t.Parent != "" { // advice decides nothing
		return nil
	}
	if d.Correction != nil && c.Confirmer != nil {
		return d.errCorrectionPending()
	}

	if n := len(d.Objections.Unanswered); n > 0 && d.awaitsReplies(t.Stage, c.Answer) {
		return ObjectionsUnanswered(n)
	}

	if t.Stage.Sign.IsCosigned() {
		same := func(o TaskSnapshot) bool {
			return o.Task != t.Task && o.Round == t.Round && o.Done && o.isSignedBy(c.Actor)
		}
		if i := slices.IndexFunc(d.Tasks, same); i >= 0 {
			return Errorf(Forbidden, "answer.same_person",
				"会签须由不同人员办理，您已代表%s签署。请由该岗位的其他人员办理，或转办给尚未签署的人员。",
				d.Tasks[i].Holder.UnitName)
		}
	}

	if c.Answer == Return {
		return t.checkReturnPossible()
	}
	return nil
}

// isSignedBy reports whether the answered task t counts as the actor's signature in its round. In a stage with a
// quorum, an added signer's advice does not count as a vote, and a deputy's vote also counts for the person
// represented.
func (t TaskSnapshot) isSignedBy(a Actor) bool {
	if t.Stage.Sign != ByQuorum {
		return t.User == a.User
	}
	voted := func(user string) bool { return user != "" && (user == t.User || user == t.For) }
	return t.Parent == "" && (voted(a.User) || voted(a.For))
}

func (t TaskSnapshot) checkReturnPossible() *Error {
	if len(t.Back) == 0 {
		return Errorf(Conflict, "return.nowhere", "此前没有可退回的环节。")
	}
	return nil
}

// The minimum time between two urges (催办) of one task, and their maximum number a day. Both are product defaults [D].
const (
	urgeInterval = 2 * time.Hour
	urgeDaily    = 3
)

// checkUrge refuses an urge (催办) that comes too soon after the last one, or exceeds the daily limit.
func (t TaskSnapshot) checkUrge(now time.Time) *Error {
	switch {
	case t.Urged.IsZero():
	case now.Sub(t.Urged) < urgeInterval:
		return Errorf(Conflict, "urge.interval", "近期已催办，两次催办须间隔 %d 小时。", int(urgeInterval.Hours()))
	case calendar.DateOf(t.Urged) == calendar.DateOf(now) && t.Nudges >= urgeDaily:
		return Errorf(Conflict, "urge.daily", "今日已催办 %d 次，请次日再催办或上报上级。", urgeDaily)
	}
	return nil
}

// checkOperatorAction refuses an operator's return, escalation or extension that the task does not allow now. None of
// them moves the case forward, because an operator may not take a legally required step for its holder.
func (d Snapshot) checkOperatorAction(t TaskSnapshot, c Command) *Error {
	switch c.Action {
	case ActSendBack:
		return t.checkReturnPossible()
	case ActEscalate:
		switch {
		case t.Alone && c.Target == nil: // the server names one in every command that it sends
			return Errorf(Conflict, "escalate.none", "本环节无可上报的上级。")
		case !t.Told.IsZero() && calendar.DateOf(t.Told) == calendar.DateOf(d.Now):
			return Errorf(Conflict, "escalate.told", "今日已上报，请次日再上报。")
		}
		return nil
	}

	if t.Clock == nil || t.Clock.Fixed {
		return Errorf(Conflict, "extend.none", "本待办无可延长的期限。")
	}
	return t.Clock.checkExtendable()
}

// checkRemoveSigner refuses to remove a signer (减签) unless by holds t, t is open or answered, t.Late is unset, and a
// signer is pending.
func (d Snapshot) checkRemoveSigner(t TaskSnapshot, by Actor) *Error {
	switch {
	case !t.Live && !t.Done:
		return t.errClosed(by)
	case !t.Holder.IsHeldBy(by):
		return NotHolder(t.Holder)
	case len(d.openSignerTasksOf(t)) == 0:
		return NoSigner()
	case t.Late:
		return t.errClosed(by)
	}
	return nil
}

// checkTakeBack returns why by cannot take back t's answer (撤回), or nil. Only its author or the user represented
// can, and not if it is binding or an added signer's, or a later holder has acted; co-signers, earlier signers and
// parallel lanes are not later. Once the round has ended, the stage also needs CanTakeBack, and the case must not
// have moved on (d.Passed).
func (d Snapshot) checkTakeBack(t TaskSnapshot, by Actor) *Error {
	given := by.User != "" && (by.User == t.User || by.User == t.For)
	switch {
	case !given && !t.Holder.IsHeldBy(by):
		return NotHolder(t.Holder)
	case !t.Done:
		return Errorf(Conflict, "task.not_answered", "尚未作出决定，无须撤回。")
	case !given:
		return Errorf(Forbidden, "take_back.other", "该决定由%s作出，仅其本人可撤回。", t.Name)
	case t.Parent != "":
		return Errorf(Conflict, "take_back.added", "加签意见无法撤回。")
	case t.Stage.Binding:
		return Errorf(Conflict, "take_back.binding", "「%s」一经办理即生效，无法撤回。", t.Stage.Title)
	}

	running, mine := false, slices.IndexFunc(d.Tasks, func(o TaskSnapshot) bool { return o.Task == t.Task })
	for i, o := range d.Tasks {
		follows := (t.Stage.Sign == InTurn && i > mine && o.Parent != t.Task) ||
			(o.Parent == t.Task && o.Added == "after")
		if o.Round == t.Round && o.Done && follows {
			return errLaterHolderActed(o)
		}
		running = running || (o.Round == t.Round && o.Live)
	}

	if running {
		return nil
	}

	i := slices.IndexFunc(d.Tasks, func(o TaskSnapshot) bool {
		return o.Round > t.Round && o.Done && !o.IsParallelTo(t)
	})
	if i >= 0 {
		return errLaterHolderActed(d.Tasks[i])
	}

	switch {
	case !t.Stage.CanTakeBack:
		return Errorf(Conflict, "take_back.binding",
			"「%s」已结束，答复已生效，无法撤回。如需重办，请当前办理人退回，或联系运行监控人员。", t.Stage.Title)
	case d.Passed(t):
		return Errorf(Conflict, "take_back.late", "办件已流转至后续环节，无法撤回。")
	}

	return nil
}

func errLaterHolderActed(o TaskSnapshot) *Error {
	return Errorf(Conflict, "take_back.late", "后续办理人%s已办理，无法撤回。", o.Name)
}

// MayRead checks a command c on a copy (抄送) whose recipient is to. It refuses c unless it is that recipient's
// ActRead in an open case.
func (d Snapshot) MayRead(to Holder, c Command) *Error {
	switch {
	case !d.State.Open():
		return CaseOver()
	case c.Action != ActRead:
		return Errorf(Invalid, "action.unknown", "抄送件仅可标为已阅。")
	case !to.IsHeldBy(c.Actor):
		return Errorf(Forbidden, "copy.holder", "该抄送的接收人为%s。", to.Title())
	}
	return nil
}
