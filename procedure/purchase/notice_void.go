package purchase

import (
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

const remedyUpheld = "质疑或者投诉成立"

// voidNotices returns, by id, why the notices of a result and of its contract no longer stand. cause is that of the last result, if the
// events show one.
func voidNotices(events []procedure.Event) (void map[string]string, cause string) {
	void = map[string]string{}
	var standing []string
	for _, e := range events {
		var p struct {
			What, Notice, Stage string
			Answer              procedure.Answer
		}
		relevant := e.Type == procedure.NoticePosted || e.Type == procedure.StageEntered || e.Type == procedure.StageLeft
		if !relevant || json.Unmarshal(e.Data, &p) != nil {
			continue
		}
		why := ""
		switch {
		case e.Type == procedure.StageLeft && p.Answer == Declined:
			why = "供应商没有签订合同"
		case e.Type == procedure.StageEntered && p.Stage == Award.Name:
			why = remedyUpheld
		case e.Type != procedure.NoticePosted:
		case p.What == PaperVoid:
			why = "本次采购终止"
		case awardOf(p.What) > 0 || p.What == PaperContract:
			standing, cause = append(standing, p.Notice), ""
		}
		if why == "" || len(standing) == 0 {
			continue
		}
		for _, id := range standing {
			void[id] = why + "，采购结果已于" + calendar.DateOf(e.At).Long() + "作废"
		}
		standing, cause = nil, why
	}
	return void, cause
}
