package grant

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules/identity"
)

// Outcomes returns a firm's score and rank, or why it was excluded, keyed by the number of the call's last round. It
// returns nil until NoticeList, NoticeResult or NoticeNobody is published, and for a firm that made no proposal or has
// a valid but unranked one.
func (intake) Outcomes(events []procedure.Event, firm identity.Firm) (map[int]*purchases.Outcome, error) {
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
	case row.Status != purchases.BidValid:
		return map[int]*purchases.Outcome{s.Calls: {Verdict: row.Status.Title(), Why: row.Why}}, nil
	case row.Rank == 0:
		return nil, nil
	}

	return map[int]*purchases.Outcome{
		s.Calls: {Verdict: "贵单位的评审结果如下，是否资助见公告", Total: row.Total, Rank: row.Rank},
	}, nil
}
