package money

import (
	"slices"

	"gongzhi/internal/slicex"
)

// This file tells a list of payments how much one task pays, and to whom.

// Sum is the amount of one payment.
type Sum struct {
	Fen    int64
	Fields []string // those that hold it; empty if the form has no amount for the payment
	// IsSuperseded is set if the amount was adjusted between the day on which the payment fell due and its entry.
	IsSuperseded bool
}

// SumToPay returns what the payment would pay now. For an amount that the payer has yet to enter, that is its limit.
func (p Payment) SumToPay() Sum {
	if p.stage.Pays != nil {
		if field := p.paidField(); p.form.has(field) {
			return Sum{Fen: p.form.fen(field), Fields: []string{field}}
		}
		return Sum{}
	}
	if len(p.paying) > 0 {
		return addUp(p.paying)
	}
	return p.lastAmount()
}

// SumPaidBy returns what an answered task of the payment's stage has paid, after corrections. An amount that has
// changed since, as an allowance does with age, does not change it.
func (p Payment) SumPaidBy(task string) Sum {
	parts := slicex.Filter(p.instalments, func(i instalment) bool { return i.task == task && p.form.has(i.field) })
	switch {
	case len(parts) > 0:
		return addUp(parts)
	case p.stage.Pays != nil:
		return p.SumToPay()
	}
	return p.lastAmount()
}

func (t *Trail) lastAmount() Sum {
	for _, field := range slices.Backward(t.proc.Amounts) {
		if fen := t.form.fen(field); fen > 0 {
			return Sum{Fen: fen, Fields: []string{field}}
		}
	}
	return Sum{}
}

func addUp(parts []instalment) (sum Sum) {
	for _, part := range parts {
		sum.Fen += part.fen
		sum.Fields = append(sum.Fields, part.field)
	}
	return sum
}
