package procedure

import "slices"

// CheckArguments validates the stage, assignee, days and other arguments of a user's command, after May has found that
// the user is permitted to give it. It also refuses a form that somebody else has changed meanwhile.
func (d Snapshot) CheckArguments(c Command) *Error {
	t := d.findTask(c.Task)
	if t == nil {
		t = &TaskSnapshot{}
	}

	switch c.Action {
	case ActAnswer:
		if c.Amended != nil && c.Correction == nil && !t.EditsForm {
			return Errorf(Invalid, "form.unexpected", "仅申请单位可在补正时更改申请表。")
		}
		if c.Amended != nil && 0 < c.Amended.Base && c.Amended.Base < d.Amended {
			return Errorf(Conflict, "form.stale", "表格已由其他环节更改，请核对后重新提交。")
		}
		if 0 < c.Seen && c.Seen < d.Amended {
			return ChangedSinceSeen()
		}
		if t.Owner == nil && t.Parent == "" { // the answer of a helper or an added signer has no target
			return t.checkAnswerArguments(c)
		}
	case ActSendBack:
		return t.checkReturnArguments(c)
	case ActTransfer, ActDelegate, ActAddBefore, ActAddAfter:
		return t.checkTarget(c)
	case ActCopy:
		if c.Target == nil {
			return errNoTarget()
		}
	case ActRemoveSigner:
		if !slices.ContainsFunc(d.openSignerTasksOf(*t), func(o TaskSnapshot) bool { return o.Task == c.Removed }) {
			return Errorf(Invalid, "signer.choice", "请选择一位尚未签署的加签人。")
		}
	case ActExtend:
		k := t.Clock
		if c.Task == "" {
			k = d.emergencyClock()
		}
		if k != nil {
			return k.checkExtensionDays(c.Days)
		}
	case ActPause:
		if !c.IsDeferral() && !slices.Contains(PauseGrounds(), c.Ground) {
			return Errorf(Invalid, "ground.choice", "请选择暂停计时的法定事由。")
		}
		if c.Ground == GroundOther && !d.CanPauseFor(c.Ground) {
			return Errorf(Invalid, "ground.choice", "本办件正在计时的均为法定期限，请选择暂停计时的法定事由。")
		}
	case ActWithdraw:
		if !slices.Contains([]string{"", GroundFinished, GroundGivenUp}, c.Ground) {
			return Errorf(Invalid, "ground.choice", "请选择提前结束的事由。")
		}
	case ActRepublish:
		switch {
		case c.Notice == nil || c.Notice.Title == "":
			return Errorf(Invalid, "notice.choice", "请选择要补公示的公告。")
		case c.Days < 1 || c.Days > MaxDisplay:
			return Errorf(Invalid, "notice.days", "公示天数须在 1 至 %d 之间。", MaxDisplay)
		}
	}

	return nil
}

// ChangedSinceSeen returns the refusal of an answer whose case has another form than the user saw: see Command.Seen.
func ChangedSinceSeen() *Error {
	return Conflictf("task.changed", "办件内容在您勾选后已更改，请重新核对金额和收款人。")
}

func errNoTarget() *Error {
	return Errorf(Invalid, "target.choice", "请选择岗位或人员。")
}

func (t TaskSnapshot) checkAnswerArguments(c Command) *Error {
	if c.Answer == Return {
		return t.checkReturnArguments(c)
	}
	i := slices.IndexFunc(t.Options, func(o Option) bool { return o.Answer == c.Answer })
	if i >= 0 && t.Options[i].To != nil {
		if no := t.Options[i].To.CheckAssignee(c.Target, c.Level); no != nil {
			return no
		}
		return t.Options[i].To.checkFurtherAssignees(*c.Target, c.AlsoTo)
	}
	return nil
}

func (t TaskSnapshot) checkReturnArguments(c Command) *Error {
	switch {
	case !slices.Contains(t.Back, c.ReturnTo):
		return Errorf(Invalid, "return.stage", "请选择要退回的环节。")
	case c.Mode != Rerun && c.Mode != Straight:
		return Errorf(Invalid, "return.mode", "请选择退回后的流转方式：「逐级重审」或「直达本环节」。")
	}
	return nil
}

// checkTarget refuses a command whose Target names no post or person, or is the task's holder or the actor.
func (t TaskSnapshot) checkTarget(c Command) *Error {
	h := c.Target
	switch {
	case h == nil || h.Unit == "" || (h.User == "" && h.Role == ""):
		return errNoTarget()
	case *h == t.Holder || (h.User != "" && h.User == c.Actor.User):
		return Errorf(Invalid, "target.self", "接收人不得为您本人或当前办理人。")
	}
	return nil
}
