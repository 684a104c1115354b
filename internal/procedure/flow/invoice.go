package flow

import (
	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/slicex"
)

// InvoicePart says what a column holds of an invoice.
type InvoicePart string

// The parts of an invoice.
const (
	InvoiceNumber InvoicePart = "number"
	InvoiceCode   InvoicePart = "code"
)

// InvoicePartTitles are the Chinese names of the parts of an invoice.
var InvoicePartTitles = map[InvoicePart]string{InvoiceNumber: "发票号码", InvoiceCode: "发票代码"}

// ColumnsWith returns the names of the columns of a table that hold a part of an invoice.
func (f Field) ColumnsWith(part InvoicePart) []string {
	return slicex.FilterMap(f.Columns, func(c Field) (string, bool) { return c.Name, c.Invoice == part })
}

// invoiceFields returns where the form has invoices.
func (d *Definition) invoiceFields() (fields []finance.InvoiceField) {
	for _, f := range d.Form {
		for _, number := range f.ColumnsWith(InvoiceNumber) {
			code := append(f.ColumnsWith(InvoiceCode), "")[0]
			fields = append(fields, finance.InvoiceField{Table: f.Name, Number: number, Code: code})
		}
	}
	if len(fields) == 0 {
		return d.formerInvoiceFields()
	}
	return fields
}
