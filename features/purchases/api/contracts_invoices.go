package api

import (
	"context"

	"gongzhi/features/purchases/contracts"
	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// This file adds the invoices of contracts' payments to those that the case service compares within a district.

// listPaidInvoices returns the invoices of all contracts, without those whose terms were altered in the database.
func (s *Service) listPaidInvoices(ctx context.Context) (uses []cases.InvoiceUse, _ error) {
	all, err := s.Contracts.Contracts(ctx)
	if err != nil {
		return nil, err
	}

	for _, c := range all {
		book, err := s.loadCachedBook(ctx, c)
		if procedure.AsError(err) != nil {
			continue
		}
		if err != nil {
			return nil, err
		}

		use := cases.InvoiceUse{Unit: c.Unit, Case: c.Case, Contract: c.Number, Invoices: book.PaidInvoices()}
		uses = append(uses, use)
	}
	return uses, nil
}

// doubtInvoice adds a warning to e if it pays an invoice that is claimed or paid outside its contract.
func (s *Service) doubtInvoice(ctx context.Context, b *contracts.Book, e *contracts.Entry) error {
	own := cases.InvoiceUse{Unit: b.Unit, Contract: b.Number, Invoices: e.Payment.Invoices()}
	doubts, err := s.Cases.DoubtPaidInvoice(ctx, own)
	e.Warnings = append(e.Warnings, doubts...)
	return err
}
