package small

import (
	"cmp"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/purchasing"
)

// State is the current state of a small purchase. Fold computes it by applying the case's stored events in order.
type State struct {
	procedure.History
	// SignableFrom is the day on which the signing was first asked for after the last approval; zero: it was not.
	SignableFrom calendar.Date
	ApprovedOn   calendar.Date // the latest day of an approval, also of an overrun; zero: there is none
	Signed       bool          // the case has come to the performance of its contract
	// Void says in Chinese why a public notice of the purchase no longer applies, by the id of the notice.
	Void    map[string]string
	overrun string // the id of the last display of an overrun
}

// Fold computes the state of a small purchase from its events.
func Fold(events []procedure.Event) (State, error) {
	s := State{Void: map[string]string{}}
	err := s.History.Fold(events, s.applyEvent)
	return s, err
}

func (s *State) applyEvent(m procedure.Moment, payload any) error {
	day := calendar.DateOf(m.At)
	switch p := payload.(type) {
	case procedure.Entered:
		s.Signed = p.Stage == Performance.Name
		switch p.Stage {
		case Revision.Name:
			s.SignableFrom = calendar.Date{}
			s.voidDisplays("情况有变，已于" + day.Long() + "退回修改、重新报批，以此后的公告为准")
		case Signing.Name:
			s.SignableFrom = cmp.Or(s.SignableFrom, day)
		}
	case procedure.Left:
		if p.Answer == procedure.Agree {
			s.ApprovedOn = calendar.Later(s.ApprovedOn, day)
		}
	case procedure.Posted:
		if p.What != NoticeOverrun || m.Actor.User != "" { // an operator only posts one again
			break
		}
		if s.overrun != "" {
			s.Void[s.overrun] = cmp.Or(s.Void[s.overrun], "实际金额有变，以"+day.Long()+"的公示为准")
		}
		s.overrun = p.Notice
	case procedure.Closed:
		if purchasing.IsAborted(p.Outcome.State) {
			s.voidDisplays("本次采购已于" + day.Long() + "终止")
		}
	}
	return nil
}

// voidDisplays records why as the reason for which each display notice so far is void, unless the notice
// already has a reason.
func (s *State) voidDisplays(why string) {
	for _, n := range s.Notices {
		if n.What != purchase.NoticeVoid {
			s.Void[n.Notice] = cmp.Or(s.Void[n.Notice], why)
		}
	}
}
