package cases

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// findTaskPayment returns the sum and the payee for the row of the user's own open task, as far as he may read them. It
// returns nil for a task that pays nothing.
func (s *Service) findTaskPayment(ctx context.Context, p procedure.Procedure, t record.Task) (*awaited.Payment, error) {
	if ofModule := s.ExtensionOf(p).Payment; ofModule != nil {
		if payment, isBooked, err := ofModule(ctx, t); isBooked || err != nil {
			return payment, err
		}
	}

	stage, _ := p.Stage(t.Stage)
	if !stage.CanPay() || len(p.Amounts) == 0 {
		return nil, nil
	}
	if stage.Pays != nil && stage.Pays.IsByPeriod { // the form may have the amount of a later period
		loaded, err := s.LoadCurrent(ctx, t.Case)
		if err != nil {
			return nil, err
		}
		return s.findDuePayout(ctx, loaded, stage, t)
	}

	form, err := s.ReadableForm(ctx, t.Case)
	if err != nil {
		return nil, err
	}

	amounts, payees := payouts.ListPaidFields(p, stage)
	paying := payouts.Form{Values: form.values, Hidden: form.Hidden, Note: form.reading.noteFields}
	return paying.ReadPayment(p, amounts, paying.ReadPayeeName(payees)), nil
}

// findDuePayout returns the sum and the payee that the list of payments has for a paying stage of a designed
// procedure, as the holder of task t reads them. It returns nil if there is no sum that he may read.
func (s *Service) findDuePayout(
	ctx context.Context, loaded Loaded, stage procedure.Stage, t record.Task,
) (*awaited.Payment, error) {
	payment, err := s.LoadPayment(ctx, loaded, stage, t, procedure.Actor{}, nil)
	if err != nil {
		return nil, err
	}
	form, err := s.loadPayoutForm(ctx, loaded, t)
	if err != nil {
		return nil, err
	}

	sum := payment.SumToPay()
	if sum.Fen == 0 || slices.ContainsFunc(sum.Fields, form.Hides) {
		return nil, nil
	}
	form.Note(sum.Fields...)
	titles := slicex.Map(sum.Fields, func(field string) string { return money.TitleOf(loaded.Proc, field) })
	return &awaited.Payment{
		Fen:   sum.Fen,
		Label: strings.Join(titles, "、"),
		Payee: form.NamePayee(loaded.Ledger().RecipientFields(stage).Payees),
	}, nil
}
