package purchase

import (
	"context"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

// Bidders may have to pay a deposit with their offers (投标保证金). This file tracks which deposits the buyer still
// holds, so that they are refunded even if the purchase is ended early.

// heldDeposits says which bid deposits have been neither returned nor forfeited.
type heldDeposits struct {
	invited bool // suppliers were invited, and the return of what they may have paid has not been asked for
	losers  bool
	winner  bool
}

// followDeposits updates the held deposits with the payload of one event.
func (s *State) followDeposits(payload any) {
	switch p := payload.(type) {
	case procedure.Posted:
		s.deposits.invited = s.deposits.invited || p.What == NoticeStart
	case procedure.Entered:
		switch p.Stage {
		case Losers.Name:
			hasWinner := len(s.Results) > 0 && s.Result().Void.Cause == ""
			s.deposits = heldDeposits{losers: true, winner: hasWinner}
		case Winner.Name, Forfeit.Name:
			s.deposits.winner = true
		case Again.Name: // Losers opens beside it if the round had deposits
			s.deposits.invited = false
		}
	case procedure.Left:
		switch {
		case p.Answer == procedure.NoAnswer:
		case p.Stage == Losers.Name:
			s.deposits.losers = false
		case p.Stage == Winner.Name, p.Stage == Forfeit.Name, p.Answer == Declined:
			s.deposits.winner = false
		}
	}
}

// FindDebt returns the refund of the deposits that a purchase held when it ended. Those of a divided purchase
// belong to its lots.
func (i intake) FindDebt(ctx context.Context, end hook.Interruption) (*hook.Debt, error) {
	r, err := i.requireRecord(ctx, end.Case)
	if err != nil {
		return nil, err
	}

	held := r.State.deposits
	takesDeposits := r.Form.Deposit > 0 && r.Form.Channel != rules.SoleSource && len(r.Form.Lots) == 0
	var whose string
	switch {
	case held.invited && takesDeposits, held.losers && held.winner:
		whose = "各家供应商"
	case held.losers:
		whose = "未成交供应商"
	case held.winner:
		whose = "原成交供应商"
	default:
		return nil, nil
	}

	return &hook.Debt{
		Title:       Losers.Title,
		Note:        whose + "交纳的保证金，依法不予退还的除外",
		Role:        Losers.Seat.Role,
		Workdays:    int(r.State.Pinned.Figures[Losers.Within.Figure]),
		Stages:      []string{Losers.Name, Winner.Name, Forfeit.Name},
		IsLegal:     true,
		IsAnnounced: !r.State.Contracted,
	}, nil
}
