package cases

import (
	"fmt"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func hasDisplayPeriod(n record.Notice) bool { return n.Until != "" }

// CaseActions returns the actions on the case as a whole. Those that the user may not perform are included, marked as refused.
func (m Loaded) CaseActions() []Action {
	m = m.withSnapshot()
	actions := []Action{m.withdrawAction(), m.terminateAction(), m.sendCopyAction(), m.pauseClockAction(), m.resumeClockAction(), m.complainAction(), m.suspendAction(), m.endSuspensionAction(), m.republishAction()}
	return slices.Concat(actions, m.amendmentActions(), m.separateActions())
}

// caseAction returns an action on the whole case, marked as refused unless the user may perform it. next says what follows it.
func (m Loaded) caseAction(action procedure.Action, needs Needs, next string) Action {
	o := Action{ActionView: ActionView{Action: action, Label: action.Title(), Needs: needs, Next: next}}
	posts := m.proc.Posts(action)
	o.Irrelevant = len(posts) > 0 && !m.who.Has(posts...)
	return m.authorize(o, m.who.Actor())
}

func (m Loaded) suspendAction() Action {
	o := m.caseAction(procedure.ActSuspend, Needs{Opinion: true}, "下一步：解除前谁也不能办理，也不再提醒；法定期限照常计算。")
	o.Danger = true
	return o
}

func (m Loaded) endSuspensionAction() Action {
	return m.caseAction(procedure.ActContinue, Needs{Opinion: true}, "下一步：可以继续办理；提醒和征求意见的截止按挂起的时长顺延。")
}

func (m Loaded) republishAction() Action {
	o := m.caseAction(procedure.ActRepublish, Needs{Opinion: true}, "下一步：公告从今天起重新公示，公示当日不计。")
	for _, n := range m.Notices {
		if hasDisplayPeriod(n) {
			o.Needs.Notice = append(o.Needs.Notice, NoticeRef{Notice: n.ID, Title: n.Title, Until: n.Until})
		}
	}
	o.Needs.Days, o.Needs.Period = procedure.MaxDisplay, fmt.Sprintf("%d 日", procedure.MaxDisplay)
	return o
}

// applicantActor returns the actor as which the user has the applicant's rights, which belong to the post that filed the case. If an old
// case does not record that post, any post that may file counts. For other users it returns the active post and false.
func (m Loaded) applicantActor() (who procedure.Actor, known bool) {
	if m.who.Active.Role == procedure.Resident { // a resident has presented the tracking code
		return m.who.Actor(), true
	}
	roles := []procedure.Role{m.Case.InitiatorRole}
	if m.Case.InitiatorRole == "" || m.Case.InitiatorRole == procedure.Service {
		roles = m.proc.Starters()
	}
	users := []string{"", m.Case.Initiator} // a complaint is hidden from the post in which it was entered, but not from that person
	if m.Case.IsPersonal() {
		roles, users = append(roles, ""), users[1:] // he keeps the case in another post of the unit
	}
	for _, r := range roles {
		for _, user := range users {
			if a, ok := m.who.ActorFor(procedure.Holder{Unit: m.Case.Unit, Role: r, User: user}, m.Case.Kind); ok {
				return a, true
			}
		}
	}
	return m.who.Actor(), false
}

func (m Loaded) withdrawAction() Action {
	o := Action{ActionView: ActionView{Action: procedure.ActWithdraw, Label: "撤销申请", Danger: true, Needs: Needs{Opinion: true}, Next: "下一步：办件结束，各方收到通知。" + m.proc.AbortHint}}
	if m.Case.State == procedure.Executing {
		o.Label = m.proc.Ending(procedure.Cancelled)
	}
	by, applicant := m.applicantActor()
	o = m.authorize(o, by)
	o.Irrelevant = !applicant && !o.Allowed
	return o
}

func (m Loaded) terminateAction() Action {
	o := m.caseAction(procedure.ActTerminate, Needs{Opinion: true}, "下一步：办件立即结束，理由记入经过。"+m.proc.AbortHint)
	o.Label, o.Danger = "终止办件", true
	return o.withRefusal(m.checkImpartial())
}

func (m Loaded) sendCopyAction() Action {
	if m.who.Service != nil {
		return m.addRemarkAction()
	}
	return m.caseAction(procedure.ActCopy, Needs{Target: true}, "下一步：对方收到抄送，打开时间记入经过。")
}

func (m Loaded) pauseClockAction() Action {
	o := m.caseAction(procedure.ActPause, Needs{Opinion: true}, "下一步：期限停止计算，直到恢复。")
	for _, g := range procedure.PauseGrounds() {
		o.Needs.Ground = append(o.Needs.Ground, Ground{Ground: g, Title: procedure.GroundTitle(g)})
	}
	return o
}

func (m Loaded) resumeClockAction() Action {
	return m.caseAction(procedure.ActResume, Needs{}, "下一步：期限从今天起接着计算。")
}

func (m Loaded) complainAction() Action {
	o := m.caseAction(procedure.ActComplain, Needs{Opinion: true}, "下一步：交准入办核查，抄送督查。发给申请单位的消息不写是哪个社区，办件的经过里看得到。")
	o.Danger = true
	return o
}
