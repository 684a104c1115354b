package flow

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/slicex"
)

// Before format 9, a definition does not declare what its stages pay. This file guesses that from labels and titles.
// Published definitions depend on these rules.

// paysWithoutTick reports whether only the label of an answer says that money has been paid.
func (a Answer) paysWithoutTick() bool {
	return !a.Pays && containsAny(a.Label, "已付款", "已支付", "已拨付", "已打款", "已转账", "已报销")
}

// hasUntickedPayment reports whether d declares nothing about money, and has an answer that pays without a tick.
func (d *Definition) hasUntickedPayment() bool {
	return !d.declaresMoney() && d.hasAnswer(Answer.paysWithoutTick)
}

// isTitledAsPaid reports whether a payer would pay f, and not the amount other that is entered beside it.
func (f Field) isTitledAsPaid(other Field) bool {
	return finance.FieldTitle(f.Title).IsPaidRatherThan(finance.FieldTitle(other.Title))
}

// hasSecondAmount reports whether the form has two amounts that might be paid.
func (e *explorer) hasSecondAmount() bool {
	payable := slicex.Filter(e.amounts, func(name string) bool {
		f := e.d.Field(name)
		return (e.d.isFinalAmount(*f) || f.Computed != nil) && f.Within == ""
	})
	return len(payable) > 1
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
		return isText(f) && len(f.Only) > 0 && !d.Stage(f.At).recordsPayment()
	})
	return slicex.FilterMap(fields, func(f Field) (string, bool) {
		return f.Name, f.isTitledAsPayee() || (isText(f) && (len(f.Only) > 0 || !hasPrivate))
	})
}

// guessesPayments reports whether d has a stage that pays, and declares nothing about money.
func (d *Definition) guessesPayments() bool {
	return !d.declaresMoney() && d.hasLine(func(l *Line) bool { return l.Ask.canPay() })
}

// formerInvoiceFields returns the column with the receipts' numbers in a copy of a template for expenses. Before format
// 11 these templates did not declare it. The names identify it, because a copy may no longer name its template.
func (d *Definition) formerInvoiceFields() []finance.InvoiceField {
	table := d.Field("receipts")
	if table == nil || d.Format >= format11 || !d.hasLine(func(l *Line) bool { return l.Ask.canPay() }) {
		return nil
	}
	if !slices.ContainsFunc(table.Columns, func(c Field) bool { return c.Name == "number" }) {
		return nil
	}
	return []finance.InvoiceField{{Table: "receipts", Number: "number"}}
}
