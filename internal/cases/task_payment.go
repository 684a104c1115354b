package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/domain/awaited"
	"gongzhi/internal/domain/money"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// findTaskPayment returns the sum and the payee for the row of the user's own open task, as far as he may read them. It
// returns nil for a task that pays nothing.
func (s *Service) findTaskPayment(ctx context.Context, p procedure.Procedure, t record.Task) (*awaited.Payment, error) {
	if ofModule := s.extension(p).Payment; ofModule != nil {
		if payment, isBooked, err := ofModule(ctx, t); isBooked || err != nil {
			return payment, err
		}
	}

	if stage, _ := p.Stage(t.Stage); !stage.CanPay() || len(p.Amounts) == 0 {
		return nil, nil
	}
	values, hidden, err := s.ReadableForm(ctx, t.Case)
	if err != nil {
		return nil, err
	}

	for _, field := range slices.Backward(p.Amounts) {
		if slices.Contains(hidden, field) { // an earlier amount would mislead
			break
		}
		var fen int64
		if json.Unmarshal(values[field], &fen) == nil && fen > 0 {
			label := money.TitleOf(p, field)
			return &awaited.Payment{Fen: fen, Label: label, Payee: readPayeeName(p, values)}, nil
		}
	}

	return nil, nil
}

// readPayeeName returns the first of a form's values that names the payee, or "". The Payees of a definition are all
// texts that might, identity numbers among them, so only a field whose title says so is shown.
func readPayeeName(p procedure.Procedure, values map[string]json.RawMessage) string {
	for _, field := range p.Payees {
		title := fieldTitle(p, field)
		namesPayee := p.Definition == "" || procedure.FieldTitle(title).NamesPayee()
		var name string
		if namesPayee && json.Unmarshal(values[field], &name) == nil && name != "" {
			return name
		}
	}
	return ""
}
