package contracts

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file searches a buyer's contracts for a payment with a given accounting voucher, so that the same one
// is not used again elsewhere.

// ContractWithVoucher returns the number of the unit's contract in which a payment of that year has the voucher, or "".
func ContractWithVoucher(ctx context.Context, r Reader, unit, voucher string, year int) (string, error) {
	books, err := readBooks(ctx, r, func(s Summary) bool { return s.Unit == unit })
	payment := Entry{Payment: &Payment{Voucher: voucher, Day: calendar.Date{Year: year}}}
	for _, b := range books {
		if !b.Void && len(b.paymentsWithVoucher(payment, year)) > 0 {
			return b.Number, nil
		}
	}
	return "", err
}

// readBooks returns the books of the wanted contracts, without those whose terms were altered in the database.
func readBooks(ctx context.Context, r Reader, wanted func(Summary) bool) (books []*Book, err error) {
	summaries, err := r.Contracts(ctx)
	if err != nil {
		return nil, err
	}

	for _, s := range summaries {
		if !wanted(s) {
			continue
		}
		b, err := r.Contract(ctx, s.ID)
		if refusal := procedure.AsError(err); refusal != nil && refusal.Code == CodeBroken {
			continue
		}
		if err != nil {
			return nil, err
		}
		books = append(books, b)
	}

	return books, nil
}
