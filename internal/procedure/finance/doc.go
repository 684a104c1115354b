// Package finance reads the details of a payment as people type them. Begin with [ParseAccount] for the number of a
// bank account, or with [ParseInvoices] for the numbers of invoices. [FieldTitle] tells from a field's title what the
// field says about money.
package finance
