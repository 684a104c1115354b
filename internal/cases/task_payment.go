package cases

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/cases/awaited"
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

	amounts, payees := listPaidFields(p, stage)
	return payoutForm{ReadableForm: form}.readPayment(p, amounts, readPayeeName(payees, form)), nil
}

// findDuePayout returns the sum and the payee that the list of payments has for a paying stage of a designed
// procedure, as the holder of task t reads them. It returns nil if there is no sum that he may read.
func (s *Service) findDuePayout(
	ctx context.Context, loaded Loaded, stage procedure.Stage, t record.Task,
) (*awaited.Payment, error) {
	payment, err := s.loadPayment(ctx, loaded, stage, t, procedure.Actor{}, nil)
	if err != nil {
		return nil, err
	}
	form, err := s.loadPayoutForm(ctx, loaded, t)
	if err != nil {
		return nil, err
	}

	sum := payment.SumToPay()
	if sum.Fen == 0 || slices.ContainsFunc(sum.Fields, form.hides) {
		return nil, nil
	}
	form.reading.noteFields(sum.Fields...)
	titles := slicex.Map(sum.Fields, func(field string) string { return money.TitleOf(loaded.Proc, field) })
	return &awaited.Payment{
		Fen:   sum.Fen,
		Label: strings.Join(titles, "、"),
		Payee: form.namePayee(loaded.recipientFields(stage).Payees),
	}, nil
}

// listPaidFields returns the fields that may hold the sum and the payee of a paying stage.
func listPaidFields(p procedure.Procedure, stage procedure.Stage) (amounts, payees []string) {
	if pays := stage.Pays; pays != nil {
		return []string{pays.Limit, pays.Amount}, pays.Payees
	}
	return p.Amounts, money.GuessRecipients(p).Payees
}

// readPayment returns the last of the amounts that is filled in, with the payee, or nil.
func (f payoutForm) readPayment(p procedure.Procedure, amounts []string, payee string) *awaited.Payment {
	for _, field := range slices.Backward(amounts) {
		if f.hides(field) { // an earlier amount would mislead
			break
		}
		var fen int64
		if json.Unmarshal(f.Show(field), &fen) == nil && fen > 0 {
			label := money.TitleOf(p, field)
			return &awaited.Payment{Fen: fen, Label: label, Payee: payee}
		}
	}
	return nil
}

// readPayeeName returns the value of the first of the fields that is filled in, or "".
func readPayeeName(fields []string, form ReadableForm) string {
	for _, field := range fields {
		var name string
		if json.Unmarshal(form.Show(field), &name) == nil && name != "" {
			return name
		}
	}
	return ""
}
