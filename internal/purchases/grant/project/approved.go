package project

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/grant"
)

// ApprovedTerms returns what the agreement's form proposes: what is left of the call's term, and the usual shares of
// the instalments.
func (i intake) ApprovedTerms(
	ctx context.Context, number string, _ []procedure.Event,
) (purchases.ApprovedTerms, error) {
	r, err := i.readRecord(ctx, number)
	if err != nil || r == nil || r.State.Signing == nil {
		return purchases.ApprovedTerms{}, err
	}
	call, err := grant.Read(ctx, i, r.Form.Call)
	if err != nil || call == nil {
		return purchases.ApprovedTerms{}, err
	}

	from, until := remainingTerm(call.From, call.Until, calendar.DateOf(r.State.Signing.At))
	shares := r.State.Pinned.Figures
	return purchases.ApprovedTerms{
		From:    from,
		Until:   until,
		Advance: r.Form.Fen * shares["first_share"] / 100,
		Interim: r.Form.Fen * (shares["first_share"] + shares["second_share"]) / 100,
	}, nil
}

// remainingTerm returns what is left today of the term from first to last. A term that has passed keeps its length.
func remainingTerm(first, last, today calendar.Date) (from, until calendar.Date) {
	from = calendar.Later(first, today)
	if !last.After(from.AddDays(1)) {
		return from, from.AddDays(first.DaysUntil(last))
	}
	return from, last
}
