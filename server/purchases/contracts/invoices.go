package contracts

import (
	"context"

	"gongzhi/internal/cases/invoices"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/server/rest"
)

// This file adds the invoices of contracts' payments to those that the case service compares within a district, and
// checks a payment's invoice and payee before it is made.

// ListPaidInvoices returns the invoices of all contracts, without those whose terms were altered in the database.
func (s *Service) ListPaidInvoices(ctx context.Context) (uses []invoices.Use, _ error) {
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

		use := invoices.Use{Unit: c.Unit, Case: c.Case, Contract: c.Number, Invoices: book.PaidInvoices()}
		uses = append(uses, use)
	}
	return uses, nil
}

// doubtInvoice adds a warning to e if it pays an invoice that is claimed or paid outside its contract.
func (s *Service) doubtInvoice(ctx context.Context, b *contracts.Book, e *contracts.Entry) error {
	own := invoices.Use{Unit: b.Unit, Contract: b.Number, Invoices: e.Payment.Invoices()}
	doubts, err := s.Cases.Invoices().DoubtPaid(ctx, own)
	e.Warnings = append(e.Warnings, doubts...)
	return err
}

// PlannedPayment is what is known of a payment before it is made.
type PlannedPayment struct {
	Fen     int64  `json:"fen,omitempty" doc:"the amount to be paid, in fen"`
	Invoice string `json:"invoice,omitempty" maxLength:"120" doc:"发票号码"`
	Payee   string `json:"payee,omitempty" maxLength:"120" doc:"收款单位"`
	Account string `json:"account,omitempty" maxLength:"60" doc:"收款账号"`
}

// PayeeCheck is the result of the check of a PlannedPayment.
type PayeeCheck struct {
	Findings []procedure.Finding `json:"findings" doc:"the doubts about invoice, payee and account that would be recorded with the payment"`
}

// checkPayment returns the doubts that a payment would raise about its invoice and its payee. It stores nothing.
func (s *Service) checkPayment(
	ctx context.Context,
	in *rest.IDBody[PlannedPayment],
) (*rest.Reply[PayeeCheck], error) {
	contract, err := s.LoadContract(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if !contract.may.Pay {
		return nil, errNotBuying
	}

	plan := in.Body
	payment := contracts.Payment{Fen: plan.Fen, Invoice: plan.Invoice, Payee: plan.Payee, Account: plan.Account}
	entry := contracts.Entry{Payment: &payment, Warnings: contract.Book.PayeeDoubts(payment)}
	err = s.doubtInvoice(ctx, contract.Book, &entry)
	return rest.Answer(PayeeCheck{Findings: append([]procedure.Finding{}, entry.Warnings...)}), err
}
