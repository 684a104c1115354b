package purchase

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file tells a supplier how its own offer has fared. A round is one attempt to award the contract, and a
// purchase that fails starts another.

// Outcomes returns how firm fared in each round in which it bid and whose end is published, keyed by position in
// State.Tenders, from 1.
func (intake) Outcomes(events []procedure.Event, firm identity.Firm) (map[int]*purchases.Outcome, error) {
	s, err := Fold(events)
	if err != nil {
		return nil, err
	}

	all := map[int]*purchases.Outcome{}
	// the rounds in which the firm has lost its award, whose outcome is then final unless it wins again
	voided := map[int]bool{}
	for _, p := range s.Publications {
		round := s.Rounds[p.Round-1]
		cancels := p.What == NoticeVoid && p.Void == Voiding{}
		if (awardedPlace(p.What) == 0 && !cancels) || round.Opening == nil {
			continue
		}

		own, err := s.outcomeAt(p, firm, round.Evaluation != nil)
		switch {
		case err != nil:
			return nil, err
		case own == nil, voided[p.Round] && !own.Won:
			continue
		case own.Won && p.Void != Voiding{}:
			own.Won, own.Verdict = false, "贵单位的成交结果已作废，通知书不再有效"
			voided[p.Round] = true
		case own.Won && s.HasPassed(Termination.Name):
			own.Won, own.Verdict = false, "与贵单位的合同已解除"
		}

		all[round.Tenders] = own
	}

	return all, nil
}

// outcomeAt returns a firm's outcome as of p, the notice of a result or of a round's end; nil if the firm did not bid.
// reported is true if the round has been evaluated.
func (s State) outcomeAt(p Publication, firm identity.Firm, reported bool) (*purchases.Outcome, error) {
	f, err := Parse(p.Form)
	if err != nil {
		return nil, err
	}

	row, bid := f.standings(s, nil).RowOf(firm)
	if !bid {
		return nil, nil
	}
	own := &purchases.Outcome{Verdict: "本次采购已终止，无供应商成交"}
	if f.isUnopened(s.rule) {
		own.Verdict = "投标人不足，未予开标，贵单位的文件未开启"
		return own, nil
	}
	if row.Status == purchases.BidUnqualified || (reported && row.Status != purchases.BidValid) {
		own.Verdict, own.Why = row.Status.Title(), row.Why
		return own, nil
	}
	if !reported || row.Rank == 0 {
		return own, nil
	}

	own.Price = rules.Yuan(row.FinalPrice)
	own.PriceScore = row.PriceScore
	own.OtherScore = row.OtherScore
	own.Total = row.Total
	own.Rank = row.Rank
	if p.What == NoticeVoid {
		return own, nil
	}

	won, found := f.winningOffer(s.rule, p.Result)
	own.Verdict = "贵单位未成交"
	own.Won = found && f.offerLabel(won) == row.Label
	if own.Won {
		own.Verdict = "贵单位成交"
	}

	return own, nil
}
