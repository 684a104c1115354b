package purchase

import (
	"encoding/json"

	"gongzhi/internal/identity"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// Outcomes is part of purchasing.Hooks.
func (intake) Outcomes(events []procedure.Event, firm identity.Firm) (map[int]*purchasing.Outcome, error) {
	all := map[int]*purchasing.Outcome{}
	var form json.RawMessage // as it was at the event
	var round int
	var opened, reported bool // in this round
	for i, e := range events {
		var p struct {
			Stage, What string
			Answer      procedure.Answer
			Amends      *procedure.Amends
		}
		if e.Type != procedure.TaskAnswered && e.Type != procedure.StageEntered && e.Type != procedure.NoticePosted {
			continue
		}
		if err := json.Unmarshal(e.Data, &p); err != nil {
			return nil, err
		}
		if p.Amends != nil {
			form = e.Fields
		}
		switch own := all[round]; {
		case p.Stage == Start && p.Answer == procedure.Publish:
			round, opened, reported = round+1, false, false
		case own != nil && own.Won && p.Stage == Termination.Name && p.Answer == procedure.Submit:
			own.Won, own.Verdict = false, "与贵单位的合同已经解除"
		case p.Amends != nil:
			opened, reported = opened || p.Stage == Open, reported || p.Stage == Reported
		case own != nil && own.Won && (p.Stage == Decided || p.Stage == Again.Name || p.What == PaperVoid):
			own.Won, own.Verdict = false, awardVoided
		case own != nil && own.Verdict == awardVoided: // it stays so for this round
		case opened && (awardOf(p.What) > 0 || p.What == PaperVoid):
			told, err := outcomeAt(form, events[:i+1], firm, reported, p.What != PaperVoid)
			if err != nil {
				return nil, err
			}
			if told != nil {
				all[round] = told
			}
		}
	}
	return all, nil
}

const awardVoided = "贵单位的成交结果已经作废，通知书不再有效"

// outcomeAt is a firm's outcome when a result, or the end of the round, is published with the last event; nil: it did not bid.
func outcomeAt(raw []byte, events []procedure.Event, firm identity.Firm, reported, awarded bool) (*purchasing.Outcome, error) {
	f, err := Parse(raw)
	if err != nil {
		return nil, err
	}
	h, err := HistoryOf(events)
	if err != nil {
		return nil, err
	}
	table, err := f.Standings(h.Pinned, nil)
	row, bid := table.Of(firm)
	if err != nil || !bid {
		return nil, err
	}
	own := &purchasing.Outcome{Verdict: "本次采购已经终止，没有供应商成交"}
	if row.Status == BidUnqualified || reported && row.Status != BidValid {
		own.Verdict, own.Why = row.Status.Title(), row.Why
		return own, nil
	}
	if !reported || row.Rank == 0 {
		return own, nil
	}
	own.Price, own.PriceScore, own.OtherScore, own.Total, own.Rank = rules.Yuan(row.FinalPrice), row.PriceScore, row.OtherScore, row.Total, row.Rank
	if !awarded {
		return own, nil
	}
	rule, _, err := ruleOf(h.Pinned)
	won, found := f.winner(rule, h)
	own.Verdict = "贵单位没有成交"
	if own.Won = found && f.label(won) == row.Label; own.Won {
		own.Verdict = "贵单位成交"
	}
	return own, err
}
