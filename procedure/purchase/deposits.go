package purchase

import (
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// depositNote warns of paying twice where the round has returned deposits under an earlier result; empty: it has not.
func depositNote(stage string, events []procedure.Event) string {
	var returned calendar.Date
	var winner, winnerThen string
	var replaced bool
	for _, e := range events {
		var p procedure.Posted
		var left procedure.Left
		switch {
		case e.Type == procedure.NoticePosted && json.Unmarshal(e.Data, &p) == nil:
			if p.What == PaperStart {
				returned, winner, replaced = calendar.Date{}, "", false
			} else if awardOf(p.What) > 0 {
				winner, replaced = fieldOf(e.Note, winnerName), !returned.IsZero()
			}
		case e.Type == procedure.StageLeft && json.Unmarshal(e.Data, &left) == nil:
			if left.Stage == Losers.Name && left.Answer != procedure.NoAnswer && returned.IsZero() {
				returned, winnerThen = calendar.DateOf(e.At), winner
			}
		}
	}
	switch {
	case stage == Winner.Name && replaced:
		return "它当时没有成交，保证金已于" + returned.Long() + "登记退还：没有再交的，不要重复退还，直接确认"
	case stage == Losers.Name && !returned.IsZero():
		return "原成交供应商" + winnerThen + "以外各家的，已于" + returned.Long() + "登记退还：只退还没有退过的"
	}
	return ""
}
