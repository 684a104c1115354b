package grant

import (
	"encoding/json"

	"gongzhi/internal/identity"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/purchasing"
)

// Outcomes is part of purchasing.Hooks. An organisation learns its result when a list, or the end of the call, is published.
func (intake) Outcomes(events []procedure.Event, firm identity.Firm) (map[int]*purchasing.Outcome, error) {
	var form, published json.RawMessage
	round := 0
	for _, e := range events {
		if e.Type != procedure.TaskAnswered && e.Type != procedure.NoticePosted {
			continue
		}
		var p struct {
			What   string
			Amends *procedure.Amends
		}
		if err := json.Unmarshal(e.Data, &p); err != nil {
			return nil, err
		}
		switch {
		case p.Amends != nil:
			form = e.Fields
		case p.What == PaperCall && e.Actor.User == "": // an operator may post it again
			round++
		case p.What == PaperList || p.What == PaperResult || p.What == PaperNobody:
			published = form
		}
	}
	if published == nil {
		return nil, nil
	}
	f, err := Parse(published)
	if err != nil {
		return nil, err
	}
	row, proposed := f.Standings().Of(firm)
	switch {
	case !proposed:
		return nil, nil
	case row.Status != purchase.BidValid:
		return map[int]*purchasing.Outcome{round: {Verdict: row.Status.Title(), Why: row.Why}}, nil
	case row.Rank == 0:
		return nil, nil
	}
	return map[int]*purchasing.Outcome{round: {Verdict: "贵单位的评审结果如下，是否资助见公告", Total: row.Total, Rank: row.Rank}}, nil
}
