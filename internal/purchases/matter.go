package purchases

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// FindTermination returns the day on which the contract of a case was ended early, according to the contract ledger.
// It is zero if there is no such day, or if the ledger is damaged, which must not keep anybody from the case's page.
func FindTermination(ctx context.Context, books Books, number string) (calendar.Date, error) {
	book, err := books.ContractBook(ctx, number)
	if procedure.AsError(err) != nil {
		return calendar.Date{}, nil
	}
	if err != nil || book == nil {
		return calendar.Date{}, err
	}
	return book.TerminatedOn, nil
}
