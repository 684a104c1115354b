package grant

import (
	"gongzhi/internal/identity"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// Outcomes returns an organisation's own result, under the number of the last call round. It returns nil until a list of grants,
// or the end of the call without one, is published.
func (intake) Outcomes(events []procedure.Event, firm identity.Firm) (map[int]*purchasing.Outcome, error) {
	s, err := Fold(events)
	if err != nil || s.Listed == nil {
		return nil, err
	}
	f, err := Parse(s.Listed)
	if err != nil {
		return nil, err
	}
	row, proposed := f.Standings().RowOf(firm)
	switch {
	case !proposed:
		return nil, nil
	case row.Status != purchasing.BidValid:
		return map[int]*purchasing.Outcome{s.Calls: {Verdict: row.Status.Title(), Why: row.Why}}, nil
	case row.Rank == 0:
		return nil, nil
	}
	return map[int]*purchasing.Outcome{s.Calls: {Verdict: "贵单位的评审结果如下，是否资助见公告", Total: row.Total, Rank: row.Rank}}, nil
}
