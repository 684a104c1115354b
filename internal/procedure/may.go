package procedure

import (
	"cmp"
	"slices"
)

// The permission check: who may do what now, and the refusal otherwise. The server calls it before it shows a
// button and before it stores a command, and the workflow when the command arrives, so that a refusal has one rule,
// one code and one message.
//
// A workflow calls it again on replay and must get the same result. Messages and codes may change here; what is allowed
// and refused may not, unless the workflow tells old histories apart with a gate.

// May returns nil if the actor may perform the command now, and the refusal otherwise. It looks at the action, the
// task, the answer and the actor; CheckArguments validates the other arguments.
func (d Snapshot) May(c Command) *Error {
	if err := d.checkCaseActive(c); err != nil {
		return err
	}
	if c.Task != "" {
		return cmp.Or(d.checkTaskAction(c), d.checkAmendmentTask(c))
	}
	return d.checkCaseAction(c)
}

var allowedWhileSuspended = []Action{
	ActContinue, ActTerminate, ActWithdraw, ActCopy, ActRead, ActRepublish, ActRedate, ActPlace, ActObject,
}

// checkCaseActive refuses a command if the case has ended, or is suspended and the action is not allowed then.
func (d Snapshot) checkCaseActive(c Command) *Error {
	if !d.State.Open() {
		return d.checkEndedCase(c)
	}
	if d.Suspended != nil && !slices.Contains(allowedWhileSuspended, c.Action) {
		return CaseIsSuspended(d.Suspended.By)
	}
	return nil
}

// allowedAfterEnd are the actions on a task that confirms the correction of a closed case.
var allowedAfterEnd = []Action{ActAnswer, ActTransfer, ActUrge, ActRead, ActEscalate}

// checkEndedCase refuses a command to a case that has ended, unless it belongs to a correction or sets a
// refusal aside.
func (d Snapshot) checkEndedCase(c Command) *Error {
	t := d.findTask(c.Task)
	switch {
	case t != nil && !t.Live && c.Action != ActTakeBack:
		// why the task was closed is more useful than that the case has ended
		return t.errClosed(c.Actor)
	case !d.EndRecorded:
	case c.Action == ActCorrect, c.Action == ActDropCorrection, c.Action == ActSetAside:
		return nil
	case t != nil && t.Live && t.Stage.Name == ConfirmationStage && slices.Contains(allowedAfterEnd, c.Action):
		return nil
	}
	return CaseOver()
}

// Posts returns the roles that may perform an action without holding the task; nil if it needs no role. A role ""
// means that nobody may.
func (p Procedure) Posts(a Action) []Role {
	switch a {
	case ActTransfer, ActEscalate, ActExtend, ActSendBack, ActTerminate, ActSuspend, ActContinue, ActRepublish:
		return []Role{Operator}
	case ActPause, ActCloseReview:
		return []Role{p.Pauses}
	case ActResume:
		return []Role{p.Pauses, Operator} // an outside body has answered
	case ActComplain:
		return []Role{p.bearerRole()}
	case ActRedate:
		return []Role{Admin}
	case ActSetAside:
		return []Role{AdmissionOffice}
	}
	return nil
}

// bearerRole returns the role of the post that accepts the work and may later complain of extra demands
// (Procedure.WorkAcceptance), or "".
func (p Procedure) bearerRole() Role {
	if p.WorkAcceptance == nil {
		return ""
	}
	s, _ := p.Stage(p.WorkAcceptance.Stage)
	return s.Seat.Role
}

// checkPost refuses an action that is reserved for other posts than the actor's.
func (d Snapshot) checkPost(c Command) *Error {
	posts := d.Procedure.Posts(c.Action)
	if c.Action == ActExtend && c.Task == "" { // the period of an emergency
		posts = append(posts, AdmissionOffice)
	}

	switch {
	case len(posts) == 0 || (slices.Contains(posts, c.Actor.Role) && c.Actor.Role != ""):
		return nil
	case posts[0] == "":
		return Errorf(Forbidden, "auth.forbidden", "「%s」不支持「%s」操作。", d.Procedure.Name, c.Action.Title())
	}
	return NotInPost(c.Action, posts[0], c.Actor.Role)
}

// checkCaseAction is the part of May for a command on the case as a whole: it checks the actor's post and
// the case's state.
func (d Snapshot) checkCaseAction(c Command) *Error {
	if err := d.checkPost(c); err != nil {
		return err
	}
	switch c.Action {
	case ActTerminate, ActCopy, ActSuspend, ActRepublish, ActRedate, ActPlace:
	case ActWithdraw:
		return d.checkWithdraw(c.Actor)
	case ActAmend:
		return d.checkAmend(c)
	case ActCorrect:
		return d.checkCorrect(c.Correction)
	case ActDropCorrection:
		return d.checkDropCorrection(c.Actor)
	case ActExtend:
		return d.checkCaseExtension()
	case ActPause:
		if c.IsDeferral() {
			return d.checkDeferral()
		}
		return d.checkPause()
	case ActCloseReview:
		return d.checkCloseReview()
	case ActResume:
		if !slices.ContainsFunc(d.Clocks, func(k ClockSnapshot) bool { return k.ByHand && !k.Stopped }) {
			return Errorf(Conflict, "clock.running", "暂无需要恢复的计时。因补正而暂停的，补正后自动恢复。")
		}
	case ActObject:
		return d.Objections.checkRaise(c)
	case ActSetAside:
		return d.checkSetAside()
	case ActSeparate:
		if !d.Joined {
			return Errorf(Conflict, "join.none", "本件未并入其他办件。")
		}
	case ActContinue:
		if d.Suspended == nil {
			return Errorf(Conflict, "case.not_suspended", "办件未挂起。")
		}
	case ActComplain:
		switch {
		case slices.Contains(d.Bearers, c.Actor.Unit):
		case d.State != Executing:
			return Errorf(Conflict, "complain.early",
				"接收任务后方可反映加码。对此前额外提出的要求，请在「清单」中点击「拒绝并出具回执」，准入办和督查均将收到回执。")
		default:
			return Errorf(Forbidden, "complain.not_concerned",
				"您的社区未接收该事项，无法反映加码；未接收的工作可以拒绝。")
		}
	default:
		return errUnknownAction(c.Action)
	}
	return nil
}

// checkWithdraw returns why by may not withdraw the case, or nil. Nobody may withdraw an irrevocable or scheduled case,
// and only a resident a resident's case. Otherwise the filer, the filer's deputy and the post in which it was filed
// may; for a case of a service account, any post of its unit that could have filed it may. Any resident passes while
// the case is Running: the server decides which residents may withdraw, and refuses a user who has left the post.
func (d Snapshot) checkWithdraw(by Actor) *Error {
	i := d.Initiator
	if i.IsSystem() && i.Name == SystemSchedule.Name {
		return Errorf(Forbidden, "case.not_initiator", "定期自动发起的办件不得撤销；确无需办理的，请联系运行监控人员终止。")
	}

	person := i.User != "" && (by.User == i.User || by.For == i.User)
	isOfSameUnit := by.Unit == i.Unit && by.Role != Service
	wasFiledWithoutPost := i.Role == "" || i.Role == Service

	post := isOfSameUnit && (by.Role == i.Role || (wasFiledWithoutPost && d.Procedure.CanBeStartedBy(by.Role)))
	post = post && !(d.Procedure.Confined && i.IsStaff()) // such a case is the person's own
	switch {
	case by.Role == Resident && d.State != Running:
		return Errorf(Conflict, "case.sealed", "申请已批准，无法在此撤回，请联系办理单位。")
	case i.Role == Resident && by.Role != Resident:
		return Errorf(Forbidden, "case.not_initiator", "居民提交的事项不得撤销，须办理完毕并答复居民。")
	case !person && !post && by.Role != Resident:
		return NotInitiator(d.Applicant, i.FilesPersonally(d.Procedure.Confined))
	case d.Withdrawn:
		return Errorf(Conflict, "withdraw.repeated", "本件已撤销，无需重复撤销。经费结清后办件结束。")
	case d.Sealed || d.Procedure.Bound:
		return Errorf(Conflict, "case.sealed", "%s",
			cmp.Or(d.Procedure.SealedWhy, "本办件已无法撤销，只能由有权机关终止。"))
	}

	return nil
}

// IsDeferral reports whether the command records that a meeting has put the case off: see GroundDeferred.
func (c Command) IsDeferral() bool {
	return c.Action == ActPause && c.Ground == GroundDeferred && c.Happened != nil
}

// checkPause refuses a pause unless the case has a running clock whose last day can move.
func (d Snapshot) checkPause() *Error {
	running := func(k ClockSnapshot) bool { return !k.Stands && !k.Stopped && !k.Fixed }
	paused := func(k ClockSnapshot) bool { return k.Stands && !k.Stopped }
	switch {
	case slices.ContainsFunc(d.Clocks, running):
		return nil
	case slices.ContainsFunc(d.Clocks, paused):
		return Errorf(Conflict, "clock.paused", "已暂停计时。")
	}
	return Errorf(Conflict, "clock.none", "暂无正在计时的期限。")
}

// CheckUseful returns why an allowed action would be pointless, such as urging oneself, or nil. The workflow would
// accept the action; its button shows the reason beforehand.
func (d Snapshot) CheckUseful(c Command) *Error {
	if c.Action == ActRepublish && !d.Displayed {
		return Errorf(Conflict, "notice.none", "本办件尚未公示任何公告，无法补公示。")
	}

	t := d.findTask(c.Task)
	switch {
	case t == nil:
	case c.Action == ActUrge && t.Holder.IsHeldBy(c.Actor):
		return Errorf(Conflict, "urge.self", "本待办由您本人办理，无需催办。")
	case c.Action == ActUrge && t.Holder.Role == Service:
		return Errorf(Conflict, "urge.system", "「%s」为对接系统，无法接收催办。请催办本环节的跟进岗位。",
			t.Holder.UserName)
	case c.Action == ActUrge && t.Unmanned:
		return Errorf(Conflict, "urge.unmanned", "岗位空缺，无法催办。请先任命人员或改派。")
	case c.Action == ActRead && !t.Holder.IsHeldBy(c.Actor): // the task is delegated, so the helper reads it
		return NotHolder(t.Holder)
	case c.Action == ActRead && t.Reader != "":
		return Errorf(Conflict, "task.read", "%s已阅。", t.Reader)
	}

	return nil
}
