package server

import (
	"fmt"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func displayed(n record.Notice) bool { return n.Until != "" }

// onCase are the offers of the case itself.
func (m matter) onCase() []offer {
	m = m.judged()
	offers := []offer{m.withdraw(), m.terminate(), m.copy(), m.pause(), m.resume(), m.complain(), m.suspend(), m.proceed(), m.republish()}
	return append(offers, m.amendments()...)
}

// offer is one action on the case.
func (m matter) offer(action procedure.Action, needs Needs, next string) offer {
	o := offer{ActionOffer: ActionOffer{Action: action, Label: action.Title(), Needs: needs, Next: next}}
	return m.ask(o, m.who.actor())
}

func (m matter) suspend() offer {
	o := m.offer(procedure.ActSuspend, Needs{Opinion: true}, "下一步：解除前谁也不能办理，也不再提醒；法定期限照常计算。")
	o.Danger = true
	return o
}

func (m matter) proceed() offer {
	return m.offer(procedure.ActContinue, Needs{Opinion: true}, "下一步：可以继续办理；提醒和征求意见的截止按挂起的时长顺延。")
}

func (m matter) republish() offer {
	o := m.offer(procedure.ActRepublish, Needs{Opinion: true}, "下一步：公告从今天起重新公示，公示当日不计。")
	for _, n := range m.notices {
		if displayed(n) {
			o.Needs.Notice = append(o.Needs.Notice, NoticeRef{Notice: n.ID, Title: n.Title, Until: n.Until})
		}
	}
	o.Needs.Days, o.Needs.Period = procedure.MostDisplay, fmt.Sprintf("%d 日", procedure.MostDisplay)
	return o
}

// initiator is as whom the person withdraws the case: in the post that filed it, or as whoever did. Of old cases the post is not known:
// then it is any that may file one. Of anybody else it tells who he is.
func (m matter) initiator() (who procedure.Actor, known bool) {
	roles := []procedure.Role{m.kase.InitiatorRole}
	if m.kase.InitiatorRole == "" {
		roles = append([]procedure.Role{m.kind.Initiator}, m.kind.Also...)
	}
	for _, r := range roles {
		if a, ok := m.who.actorFor(procedure.Holder{Unit: m.kase.Unit, Role: r}, m.kase.Kind); ok {
			return a, true
		}
	}
	if m.kase.Initiator == "" {
		return m.who.actor(), false
	}
	if a, ok := m.who.actorFor(procedure.Holder{User: m.kase.Initiator}, m.kase.Kind); ok {
		return a, true
	}
	return m.who.actor(), false
}

func (m matter) withdraw() offer {
	o := offer{ActionOffer: ActionOffer{Action: procedure.ActWithdraw, Label: "撤销申请", Danger: true, Needs: Needs{Opinion: true}, Next: "下一步：办件结束，各方收到通知。"}}
	if m.kase.State == procedure.Executing {
		o.Label = m.kind.Ending(procedure.Cancelled)
	}
	by, _ := m.initiator()
	return m.ask(o, by)
}

func (m matter) terminate() offer {
	o := m.offer(procedure.ActTerminate, Needs{Opinion: true}, "下一步：办件立即结束，理由记入经过。")
	o.Label, o.Danger = "终止办件", true
	return o
}

func (m matter) copy() offer {
	return m.offer(procedure.ActCopy, Needs{Target: true}, "下一步：对方收到抄送，打开时间记入经过。")
}

func (m matter) pause() offer {
	o := m.offer(procedure.ActPause, Needs{Opinion: true}, "下一步：期限停止计算，直到恢复。")
	for _, g := range procedure.PauseGrounds() {
		o.Needs.Ground = append(o.Needs.Ground, Ground{Ground: g, Title: procedure.GroundTitle(g)})
	}
	return o
}

func (m matter) resume() offer {
	return m.offer(procedure.ActResume, Needs{}, "下一步：期限从今天起接着计算。")
}

func (m matter) complain() offer {
	o := m.offer(procedure.ActComplain, Needs{Opinion: true}, "下一步：交准入办核查，抄送督查。")
	o.Danger = true
	return o
}
