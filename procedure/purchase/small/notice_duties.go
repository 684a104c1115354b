package small

import (
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/purchasing"
)

// NoticeDuties is part of purchasing.Hooks. No notice is required in the designated medium. A display is void once the application is
// revised or the purchase ends early, and that of an overrun also once another overrun is displayed.
func (intake) NoticeDuties(_ *calendar.Calendar, _ []byte, events []procedure.Event, _ map[string]calendar.Date) (map[string]purchasing.NoticeDuty, error) {
	duties := map[string]purchasing.NoticeDuty{}
	var displays []string
	var overrun string // the last display of one
	void := func(why string, ids ...string) {
		for _, id := range ids {
			if id != "" && duties[id].Void == "" {
				duties[id] = purchasing.NoticeDuty{Void: why}
			}
		}
	}
	for _, e := range events {
		var posted procedure.Posted
		var entered procedure.Entered
		var closed procedure.Closed
		day := calendar.DateOf(e.At).Long()
		switch {
		case e.Type == procedure.StageEntered && json.Unmarshal(e.Data, &entered) == nil && entered.Stage == revision:
			void("情况有变，已于"+day+"退回修改、重新报批，以此后的公告为准", displays...)
		case e.Type == procedure.CaseClosed && json.Unmarshal(e.Data, &closed) == nil && (purchasing.Posting{Closed: closed.Outcome.State}).Aborted():
			void("本次采购已于"+day+"终止", displays...)
		case e.Type != procedure.NoticePosted || json.Unmarshal(e.Data, &posted) != nil:
		case posted.What == purchase.PaperVoid:
			duties[posted.Notice] = purchasing.NoticeDuty{Cancels: true}
		default:
			if posted.What == PaperOverrun && e.Actor.User == "" { // an operator only posts one again
				void("实际金额有变，以"+day+"的公示为准", overrun)
				overrun = posted.Notice
			}
			displays = append(displays, posted.Notice)
		}
	}
	return duties, nil
}
