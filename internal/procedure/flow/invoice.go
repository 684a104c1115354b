package flow

import (
	"slices"

	"gongzhi/internal/procedure"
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

var invoicePartTitles = map[InvoicePart]string{InvoiceNumber: "发票号码", InvoiceCode: "发票代码"}

// columnsWith returns the names of the columns of a table that hold a part of an invoice.
func (f Field) columnsWith(part InvoicePart) []string {
	return slicex.FilterMap(f.Columns, func(c Field) (string, bool) { return c.Name, c.Invoice == part })
}

// invoiceFields returns where the form has invoices.
func (d *Definition) invoiceFields() (fields []finance.InvoiceField) {
	for _, f := range d.Form {
		for _, number := range f.columnsWith(InvoiceNumber) {
			code := append(f.columnsWith(InvoiceCode), "")[0]
			fields = append(fields, finance.InvoiceField{Table: f.Name, Number: number, Code: code})
		}
	}
	if len(fields) == 0 {
		return d.formerInvoiceFields()
	}
	return fields
}

// checkInvoiceColumns allows one column for the number and one for the code, in a table of the filing. A later stage
// may be repeated, and its form then no longer has the invoices that were paid before.
func (c *checker) checkInvoiceColumns(f Field) {
	declared := slicex.Filter(f.Columns, func(column Field) bool { return column.Invoice != "" })
	isUnfit := func(column Field) bool {
		return column.Type != procedure.FieldText || invoicePartTitles[column.Invoice] == ""
	}

	switch {
	case f.Invoice != "" || slices.ContainsFunc(declared, isUnfit):
		c.addFlaw("form.columns", "仅表格的单行文字列可设为发票号码或发票代码")
	case len(declared) == 0:
	case f.At != "":
		c.addFlaw("form.columns", "仅发起时填写的表格可设置发票号码列")
	case len(f.columnsWith(InvoiceNumber)) != 1 || len(f.columnsWith(InvoiceCode)) > 1:
		c.addFlaw("form.columns", "发票号码须设一列，发票代码最多设一列")
	}
}
