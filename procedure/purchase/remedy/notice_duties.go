package remedy

import (
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// NoticeDuties is part of purchasing.Hooks: the decision on a 投诉 is published in the designated medium (财政部令第94号 art. 34).
func (intake) NoticeDuties(_ *calendar.Calendar, _ []byte, events []procedure.Event, _ map[string]calendar.Date) (map[string]purchasing.NoticeDuty, error) {
	duties := map[string]purchasing.NoticeDuty{}
	for _, e := range events {
		var p procedure.Posted
		if e.Type == procedure.NoticePosted && json.Unmarshal(e.Data, &p) == nil {
			duties[p.Notice] = purchasing.NoticeDuty{Required: true}
		}
	}
	return duties, nil
}
