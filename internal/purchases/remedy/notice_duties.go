package remedy

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// NoticeDuties marks every notice as one that must appear in the officially designated medium. The law requires that
// of the decision on a complaint (投诉; 财政部令第94号 art. 34).
func (intake) NoticeDuties(
	_ *calendar.Calendar, _ []byte, events []procedure.Event, _ map[string]calendar.Date,
) (map[string]purchases.NoticeDuty, error) {
	s, err := Fold(events)
	duties := map[string]purchases.NoticeDuty{}
	for _, n := range s.Notices {
		duties[n.Notice] = purchases.NoticeDuty{Required: true}
	}
	return duties, err
}
