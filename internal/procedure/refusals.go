package procedure

import "cmp"

// Constructors of the refusals that the permission check returns.

// AnsweredBefore returns the refusal for a task that is already answered. user, name and label say who gave which
// answer; listener is the actor who is refused, possibly the same user in another window.
func AnsweredBefore(user, name, label string, listener Actor) *Error {
	if user != "" && user == listener.User {
		return Errorf(Conflict, "task.closed", "您已办理本待办：「%s」。", label)
	}
	return Errorf(Conflict, "task.closed", "本待办已由%s先行办理，办理结果为「%s」。",
		cmp.Or(name, "同事"), label)
}

// TaskClosedUnanswered is the refusal for a task that was closed without an answer.
func TaskClosedUnanswered(why string) *Error {
	return Errorf(Conflict, "task.closed", "本待办已关闭：%s。", why)
}

// CaseOver is the refusal for a case that has ended.
func CaseOver() *Error {
	return Errorf(Conflict, "case.closed", "办件已结束，无法继续操作。")
}

// CaseIsSuspended is the refusal for a suspended case. by names who suspended it; if by is empty, the message
// names an operator.
func CaseIsSuspended(by string) *Error {
	return Errorf(Conflict, "case.suspended", "办件已由%s挂起，解除后方可办理。", cmp.Or(by, Operator.Title()+"人员"))
}

// NotHolder is the refusal for somebody who does not hold the task. It names the holder.
func NotHolder(h Holder) *Error {
	who := h.Title()
	if h.RoleName != "" {
		who += "的" + h.RoleName
	}
	return Errorf(Forbidden, "task.not_holder", "本待办由%s办理，您不是办理人。", who)
}

// TaskWaits is the refusal for a task that waits for an extra signer or a helper.
func TaskWaits() *Error {
	return Errorf(Conflict, "task.blocked", "加签人或受委派人办理完成后，方可办理。")
}

// NotInPost is the refusal for an action that requires the role needs, from a user who acts in the role has.
func NotInPost(a Action, needs, has Role) *Error {
	return Errorf(Forbidden, "auth.forbidden", "「%s」只能由%s操作，您当前的岗位是%s。",
		a.Title(), needs.Title(), has.TitleAsPost())
}

// TitleAsPost returns what a refusal calls the post of somebody in the role. 代拟 is what an assistant may do, and
// is nobody's post.
func (r Role) TitleAsPost() string {
	if r == Assistant {
		return Member.Title()
	}
	return r.Title()
}

// NotInitiator is the refusal for a withdrawal by anybody but the applicant. unit is the name of the applying unit.
func NotInitiator(unit string, isPersonal bool) *Error {
	if isPersonal {
		return Errorf(Forbidden, "case.not_initiator", "仅申请人本人可撤销。")
	}
	return Errorf(Forbidden, "case.not_initiator", "仅申请单位%s可撤销。", unit)
}

// NoSigner is the refusal to remove an extra signer when none is left.
func NoSigner() *Error { return Errorf(Conflict, "signer.none", "暂无待签署的加签人。") }

// NoTask is the refusal for a task that does not exist or that the caller may not see.
func NoTask() *Error {
	return Errorf(NotFound, "task.not_found", "未找到该待办，或您无权查看。")
}

func errUnknownAction(a Action) *Error {
	return Errorf(Invalid, "action.unknown", "不支持该操作：%s。", a)
}
