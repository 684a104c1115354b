package contracts

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// WithVoucher returns the number of the unit's contract in which a payment of that year has the voucher; empty: none has.
func WithVoucher(ctx context.Context, r Reader, unit, voucher string, year int) (string, error) {
	summaries, err := r.Contracts(ctx)
	if err != nil {
		return "", err
	}
	payment := Entry{Payment: &Payment{Voucher: voucher, Day: calendar.Date{Year: year}}}
	for _, s := range summaries {
		if s.Unit != unit {
			continue
		}
		b, err := r.Contract(ctx, s.ID)
		if refusal := procedure.AsError(err); refusal != nil && refusal.Code == CodeBroken {
			continue
		}
		if err != nil {
			return "", err
		}
		if !b.Void && len(b.withVoucher(payment, year)) > 0 {
			return b.Number, nil
		}
	}
	return "", nil
}
