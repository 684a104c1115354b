package invoices

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file reads the invoices that a district's cases and contracts claim or have paid. It reads them from the forms
// in force, so a case that is refused, withdrawn or corrected has nothing to release. A number that is corrected after
// its payment still raises a doubt.

// Use is a case or a contract with the invoices that it claims or has paid.
type Use struct {
	Unit     string
	Case     string // for a contract, its case or ""
	Contract string // the contract's number
	Invoices []finance.Invoice

	sincePayment []finance.Invoice // those of the forms that were replaced after a payment
}

// claimsInvoices reports whether a case is open or has paid.
func claimsInvoices(c record.Case, tasks []record.Task) bool {
	return c.State.Open() || IsPaidOut(c, tasks)
}

// IsPaidOut reports whether a case has run to its end, or has paid before it.
func IsPaidOut(c record.Case, tasks []record.Task) bool {
	return c.State == procedure.Completed || slices.ContainsFunc(tasks, record.Task.Paid)
}

// listInvoiceFields returns the fields that any version of p declares as invoices. So a declaration also covers the
// cases that were filed before it.
func (s Checker) listInvoiceFields(ctx context.Context, p procedure.Procedure) ([]finance.InvoiceField, error) {
	if p.Definition == "" {
		return p.Invoices, nil
	}

	latest, _ := s.Procedures.Procedure(p.Kind)
	fields := slices.Clone(latest.Invoices)
	for version := latest.Version - 1; version > 0; version-- {
		earlier, err := s.Procedures.ProcedureOf(ctx, p.Kind, version)
		if err != nil {
			return nil, err
		}
		for _, f := range earlier.Invoices {
			isKnown := func(o finance.InvoiceField) bool { return o.Table == f.Table && o.Number == f.Number }
			if !slices.ContainsFunc(fields, isKnown) {
				fields = append(fields, f)
			}
		}
	}
	return fields, nil
}

// lockRepeats is loadRepeats for invoices that are being entered. It takes an optimistic lock on those of the district.
func (s Checker) lockRepeats(
	ctx context.Context, district string, invoices []finance.Invoice, isOwn func(Use) bool,
) ([]repeatedInvoice, error) {
	if len(invoices) == 0 {
		return nil, nil
	}
	if err := claims.DeclareClaim(ctx, "invoices/"+district); err != nil {
		return nil, err
	}
	return s.loadRepeats(ctx, district, invoices, isOwn)
}

// loadRepeats returns those of some invoices that a district has used outside the uses for which isOwn holds.
func (s Checker) loadRepeats(
	ctx context.Context, district string, invoices []finance.Invoice, isOwn func(Use) bool,
) ([]repeatedInvoice, error) {
	if len(invoices) == 0 {
		return nil, nil
	}

	var uses []Use
	for _, p := range s.Catalog() {
		if p.District != "" && p.District != district {
			continue
		}
		ofCases, err := s.listUsesInCases(ctx, p, isOwn)
		if err != nil {
			return nil, err
		}
		uses = append(uses, ofCases...)
	}

	for _, list := range s.Paid {
		paid, err := list(ctx)
		if err != nil {
			return nil, err
		}
		uses = append(uses, paid...)
	}

	units, err := s.Access.Units(ctx)
	return findRepeats(invoices, slices.DeleteFunc(uses, func(u Use) bool {
		return len(u.Invoices)+len(u.sincePayment) == 0 || isOwn(u) || access.DistrictOf(u.Unit, units) != district
	})), err
}

// listUsesInCases returns the invoices of the cases of p, also those in forms that no workflow has applied yet. It
// leaves out the cases that cannot be read, and does not read those for which isOwn holds.
func (s Checker) listUsesInCases(
	ctx context.Context, p procedure.Procedure, isOwn func(Use) bool,
) (uses []Use, _ error) {
	fields, err := s.listInvoiceFields(ctx, p)
	if err != nil || len(fields) == 0 {
		return nil, err
	}

	// The commands are read first: one that is applied between the two reads is then seen twice, and not missed.
	pending, err := s.Lists.PendingCommandsOfKinds(ctx, []procedure.Kind{p.Kind})
	if err != nil {
		return nil, err
	}
	heads, err := s.Lists.CaseHeads(ctx, access.Everything, p.Kind, time.Unix(0, 0))
	if err != nil {
		return nil, err
	}

	type version struct {
		head       string
		definition int
	}
	keep := func(use Use, err error) error {
		if damage.Is(err) || procedure.IsNotFound(err) {
			return nil
		}
		uses = append(uses, use)
		return err
	}

	for _, head := range heads {
		if isOwn(Use{Case: head.Number}) {
			continue
		}
		read := func() (Use, error) { return s.readUse(ctx, head.Number, fields) }
		err := keep(s.Uses.Load(ctx, s.Clock.Now(), head.Number, version{head.Hash, p.Version}, read))
		if err != nil {
			return nil, err
		}
	}

	for _, c := range pending {
		if err := keep(s.readPendingUse(ctx, c, fields)); err != nil {
			return nil, err
		}
	}
	return uses, nil
}

// readUse returns the invoices that a case claims or has paid.
func (s Checker) readUse(ctx context.Context, number string, fields []finance.InvoiceField) (Use, error) {
	desk, err := s.Reader.CaseDesk(ctx, access.Everything, number)
	if err != nil || !claimsInvoices(desk.Case, desk.Tasks) {
		return Use{}, err
	}
	form, err := s.Reader.CaseForm(ctx, number)
	use := Use{Unit: desk.Case.Unit, Case: number, Invoices: finance.ReadInvoices(form, fields)}
	payment, isPaid := slicex.Find(desk.Tasks, record.Task.RecordsPayment)
	if err != nil || !isPaid {
		return use, err
	}

	filing, err := s.Reader.CaseFiling(ctx, number)
	for i, next := range filing.Versions {
		if i > 0 && !next.At.Before(*payment.ClosedAt) {
			use.sincePayment = append(use.sincePayment, finance.ReadInvoices(filing.Versions[i-1].Form, fields)...)
		}
	}
	return use, err
}

// readPendingUse returns the invoices in the form of a pending filing, answer or correction.
func (s Checker) readPendingUse(
	ctx context.Context, c record.Command, fields []finance.InvoiceField,
) (Use, error) {
	if c.Filing == nil {
		return s.readUse(procedure.AsOf{Case: c.Case, Command: c.ID}.Context(ctx), c.Case, fields)
	}
	form, err := s.Reader.CaseForm(ctx, c.Case)
	return Use{Unit: c.Filing.Initiator.Unit, Case: c.Case, Invoices: finance.ReadInvoices(form, fields)}, err
}
