package cases

import (
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func mayBeRepublished(n record.Notice) bool { return n.Until != "" && !n.State.IsOver() }

// CaseActions returns the actions on the case as a whole. Those that the user may not perform are included,
// marked as refused.
func (loaded Loaded) CaseActions() []Action {
	loaded = loaded.WithSnapshot()
	actions := []Action{
		loaded.withdrawAction(),
		loaded.terminateAction(),
		loaded.sendCopyAction(),
		loaded.pauseClockAction(),
		loaded.resumeClockAction(),
		loaded.complainAction(),
		loaded.suspendAction(),
		loaded.endSuspensionAction(),
		loaded.republishAction(),
	}
	return slices.Concat(
		actions,
		loaded.emergencyActions(),
		loaded.amendmentActions(),
		loaded.separateActions(),
		loaded.setAsideActions(),
		loaded.closeReviewActions(),
	)
}

// caseAction returns an action on the whole case, marked as refused unless the user may perform it. next
// says what follows it.
func (loaded Loaded) caseAction(action procedure.Action, needs Needs, next string) Action {
	o := Action{ActionView: ActionView{Action: action, Label: action.Title(), Needs: needs, Next: next}}
	posts := loaded.Proc.Posts(action)
	o.Irrelevant = len(posts) > 0 && !loaded.Who.Has(posts...)
	return loaded.authorize(o, loaded.Who.Actor())
}

func (loaded Loaded) suspendAction() Action {
	o := loaded.caseAction(procedure.ActSuspend, Needs{Opinion: true},
		"下一步：解除前暂停办理和提醒；系统默认的期限在解除后顺延，法定期限"+loaded.ifEmergency("和"+procedure.EmergencyClock)+"照常计算。")
	o.Danger = true
	return o
}

func (loaded Loaded) endSuspensionAction() Action {
	next := "下一步：可以继续办理；" + procedure.AfterSuspension +
		loaded.ifEmergency("顺延后的期限不晚于"+procedure.EmergencyClock+"。")
	return loaded.caseAction(procedure.ActContinue, Needs{Opinion: true}, next)
}

func (loaded Loaded) republishAction() Action {
	o := loaded.caseAction(procedure.ActRepublish, Needs{Opinion: true}, "下一步：公告自今日起重新公示，公示当日不计。")
	for _, n := range loaded.Notices {
		if mayBeRepublished(n) {
			o.Needs.Notice = append(o.Needs.Notice, NoticeRef{Notice: n.ID, Title: n.Title, Until: n.Until})
		}
	}
	o.Needs.Days, o.Needs.Period = procedure.MaxDisplay, fmt.Sprintf("%d 日", procedure.MaxDisplay)
	return o
}

// applicantActor returns the actor as which the user has the applicant's rights, which belong to the post that filed
// the case. If an old case does not record that post, any post that may file counts. For other users it returns the
// active post and false.
func (loaded Loaded) applicantActor() (who procedure.Actor, known bool) {
	if loaded.Who.Active.Role == procedure.Resident { // a resident has presented the tracking code
		return loaded.Who.Actor(), true
	}

	roles := []procedure.Role{loaded.Case.InitiatorRole}
	if loaded.Case.InitiatorRole == "" || loaded.Case.InitiatorRole == procedure.Service {
		roles = loaded.Proc.Starters()
	}

	// A complaint is hidden from the post in which it was entered, but not from the person who entered it.
	users := []string{"", loaded.Case.Initiator}
	if loaded.Case.IsPersonal() {
		roles, users = append(roles, ""), users[1:] // he keeps the case in another post of the unit
	}

	for _, r := range roles {
		for _, user := range users {
			if a, ok := loaded.Who.ActorFor(procedure.Holder{
				Unit: loaded.Case.Unit,
				Role: r,
				User: user,
			}, loaded.Case.Kind); ok {
				return a, true
			}
		}
	}

	return loaded.Who.Actor(), false
}

func (loaded Loaded) withdrawAction() Action {
	o := Action{
		ActionView: ActionView{
			Action: procedure.ActWithdraw,
			Label:  "撤销申请",
			Danger: true,
			Needs:  Needs{Opinion: true, PublicOpinion: loaded.Proc.PublicAnswers.End},
			Next:   "下一步：办件结束，各方收到通知。" + loaded.Proc.AbortHint,
		},
	}

	if loaded.withdrawal.isInDebt {
		o.Next = "下一步：工作停止，各方收到通知；先行工作的经费结清后，办件结束。"
	}

	isApproved := loaded.Case.State == procedure.Executing
	switch {
	case loaded.Proc.Refuses:
		o.Label = "撤回拒绝"
		o.Needs.OpinionTitle = "撤回理由"
		o.Next = "下一步：回执不再有效，办件结束，布置单位、准入办和督查收到通知。"
	case loaded.withdrawal.awaitsStart: // work that has not begun can only be given up
		o.Label = "撤销事项"
	case isApproved && loaded.Proc.WorkAcceptance != nil: // other units are doing the work
		o.Label = "提前结束事项"
		o.Needs.Ground = []Ground{
			{Ground: procedure.GroundFinished, Title: "工作已提前完成"},
			{Ground: procedure.GroundGivenUp, Title: "不再开展，撤销事项"},
		}
	case isApproved:
		o.Label = loaded.Proc.Ending(procedure.Cancelled)
	}

	by, applicant := loaded.applicantActor()
	o = loaded.authorize(o, by)
	o.Irrelevant = (!applicant && !o.Allowed) || loaded.Case.WithdrawnAt != nil
	if loaded.withdrawal.hasEnded {
		o = o.withRefusal(procedure.Conflictf("withdraw.work_ended", "事项已到期结束，无需撤销；社区报送完毕或报送期满后，办件自动办结。"))
		o.Irrelevant = true
	}
	return o
}

func (loaded Loaded) terminateAction() Action {
	o := loaded.caseAction(procedure.ActTerminate, Needs{Opinion: true, PublicOpinion: loaded.Proc.PublicAnswers.End},
		"下一步：办件立即结束，理由记入办理记录。"+loaded.Proc.AbortHint)
	o.Label, o.Danger = "终止办件", true
	return o.withRefusal(loaded.checkImpartial())
}

func (loaded Loaded) sendCopyAction() Action {
	if loaded.Who.Service != nil {
		return loaded.addRemarkAction()
	}
	return loaded.caseAction(procedure.ActCopy, Needs{Target: true}, "下一步：对方收到抄送，打开时间记入办理记录。")
}

func (loaded Loaded) pauseClockAction() Action {
	o := loaded.caseAction(procedure.ActPause, Needs{Opinion: true}, "下一步：期限停止计算，直到恢复。")
	for _, g := range procedure.PauseGrounds() {
		if g != procedure.GroundOther || loaded.Snapshot.CanPauseFor(g) {
			o.Needs.Ground = append(o.Needs.Ground, Ground{Ground: g, Title: procedure.GroundTitle(g)})
		}
	}
	return o
}

func (loaded Loaded) resumeClockAction() Action {
	return loaded.caseAction(procedure.ActResume, Needs{}, "下一步：期限自今日起继续计算。")
}

func (loaded Loaded) complainAction() Action {
	o := loaded.caseAction(procedure.ActComplain, Needs{Opinion: true},
		"下一步：交准入办核查，抄送督查。申请单位仅获知有社区反映，无法查看反映人、内容和附件。")
	o.Danger = true
	return o
}
