package small

import (
	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/purchasing"
)

// NoticeDuties returns, by notice id, whether a notice is void or ends the purchase; none is required in the designated
// medium. A display is void once the application is revised or the purchase ends early, and an overrun's also once
// another is displayed.
func (intake) NoticeDuties(
	_ *calendar.Calendar, _ []byte, events []procedure.Event, _ map[string]calendar.Date,
) (map[string]purchasing.NoticeDuty, error) {
	s, err := Fold(events)
	duties := map[string]purchasing.NoticeDuty{}
	for _, n := range s.Notices {
		duties[n.Notice] = purchasing.NoticeDuty{Cancels: n.What == purchase.NoticeVoid, Void: s.Void[n.Notice]}
	}
	return duties, err
}
