package flow

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/slicex"
)

// Before format 9, a definition does not declare what its stages pay. This file guesses that from labels and titles.
// Published definitions depend on these rules.

// isTitledAsPaid reports whether a payer would pay f, and not the amount other that is entered beside it.
func (f Field) isTitledAsPaid(other Field) bool {
	return finance.FieldTitle(f.Title).IsPaidRatherThan(finance.FieldTitle(other.Title))
}

func (f Field) isTitledAsPayee() bool {
	title := finance.FieldTitle(f.Title)
	return f.Type != procedure.FieldRows && (title.NamesPayee() || title.NamesAccount())
}

// possiblePayees returns the fields that may name the payee or the account: those whose titles say so, and the
// private texts and tables that its payer reads or, without any, the public ones.
func (d *Definition) possiblePayees() []string {
	fields := d.fieldsOfPayer(procedure.FieldText, procedure.FieldRows, procedure.FieldLong, procedure.FieldChoice)
	isText := func(f Field) bool { return f.Type == procedure.FieldText || f.Type == procedure.FieldRows }
	hasPrivate := slices.ContainsFunc(fields, func(f Field) bool {
		return isText(f) && len(f.Only) > 0 && !d.Stage(f.At).RecordsPayment()
	})
	return slicex.FilterMap(fields, func(f Field) (string, bool) {
		return f.Name, f.isTitledAsPayee() || (isText(f) && (len(f.Only) > 0 || !hasPrivate))
	})
}

// GuessesPayments reports whether d has a stage that pays, and declares nothing about money.
func (d *Definition) GuessesPayments() bool {
	return !d.DeclaresMoney() && d.HasLine(func(l *Line) bool { return l.Ask.CanPay() })
}

// formerInvoiceFields returns the column with the receipts' numbers in a copy of a template for expenses. Before format
// 11 these templates did not declare it. The names identify it, because a copy may no longer name its template.
func (d *Definition) formerInvoiceFields() []finance.InvoiceField {
	table := d.Field("receipts")
	if table == nil || d.Format >= Format11 || !d.HasLine(func(l *Line) bool { return l.Ask.CanPay() }) {
		return nil
	}
	if !slices.ContainsFunc(table.Columns, func(c Field) bool { return c.Name == "number" }) {
		return nil
	}
	return []finance.InvoiceField{{Table: "receipts", Number: "number"}}
}
