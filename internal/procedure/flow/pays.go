package flow

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file finds the stages of a definition that record a payment, and the form fields that hold its amount and its
// payee.
//
// A definition is a procedure that a district has written as data. Its steps are lines, and a line with an Ask is a
// stage, at which somebody answers. A field of its form is entered at the line that Field.At names, or at the filing if
// At is empty. A field is private if Field.Only lists the stages that may read it. A consent is an answer that approves
// the application.
//
// Before a definition is published, the explorer tries the paths that a case could take through it. It calls the warnOf
// functions below with a line l, and with the state s of a path that has reached l. s.verdict sums up that path, such
// as which line has consented. e.d is the definition, and e.amounts names the fields that it may pay.

// RecordsPayment reports whether some answer of the stage says that money has been paid.
func (s *Stage) RecordsPayment() bool {
	return s != nil && slices.ContainsFunc(s.Answers, func(a Answer) bool { return a.Pays })
}

// CanPay is like RecordsPayment, but also accepts a stage that only has an answer with the code procedure.Paid. The
// format in which definitions are stored has numbered versions, and many that were written before version 6 mark a
// payment by that code alone.
func (s *Stage) CanPay() bool {
	return s.RecordsPayment() || (s != nil && s.Answer(procedure.Paid) != nil)
}

// RecordsPayment reports whether a stage of d records a payment.
func (d *Definition) RecordsPayment() bool {
	return d.HasLine(func(l *Line) bool { return l.Ask.RecordsPayment() })
}

// fieldsOfPayer returns the fields of some types that a paying stage may read, in the order in which they are entered.
func (d *Definition) fieldsOfPayer(types ...procedure.FieldType) []Field {
	lines := d.Lines()
	fields := slices.DeleteFunc(d.formMembers(), func(f Field) bool {
		return !slices.Contains(types, f.Type) || !slices.ContainsFunc(lines, func(l *Line) bool {
			isEnteredEarlier := d.IsLater(l.Name, f.At)
			isEnteredHere := f.At == l.Name
			isOwnAmountOrPayee := isEnteredHere && (f.Type == procedure.FieldMoney || f.isTitledAsPayee())
			mayRead := len(f.Only) == 0 || slices.Contains(f.Only, l.Name) || isEnteredHere
			return l.Ask.CanPay() && (isEnteredEarlier || isOwnAmountOrPayee) && mayRead
		})
	})

	place := func(f Field) int {
		return slices.IndexFunc(lines, func(l *Line) bool { return l.Name == f.At && f.At != "" })
	}
	slices.SortStableFunc(fields, func(a, b Field) int { return place(a) - place(b) })
	return fields
}

// PaidAmounts returns the money fields of a definition that pays.
func (d *Definition) PaidAmounts() []string {
	return slicex.Map(d.fieldsOfPayer(procedure.FieldMoney), func(f Field) string { return f.Name })
}

// IsFinalAmount reports whether f is an amount from which nothing is computed.
func (d *Definition) IsFinalAmount(f Field) bool {
	return f.Type == procedure.FieldMoney &&
		!slices.ContainsFunc(d.Form, func(o Field) bool { return slices.Contains(o.Sources(), f.Name) })
}

// compileMoney tells p, the procedure that is built from the definition, which fields decide how much is paid, and to
// whom. For a total that is computed from a price and a quantity, those two are its sources, which people type.
func (d *Definition) compileMoney(p *procedure.Procedure) {
	p.Amounts, p.Payees = d.PaidAmounts(), d.PayeeFields()
	p.MoneyInputs = d.ReportsOf(p.Payees)
	p.Invoices = d.invoiceFields()
	p.PeriodicStages = slicex.FilterMap(d.Lines(), func(l *Line) (string, bool) {
		return l.Name, l.Ask != nil && d.IsPeriodic(*l)
	})
	d.compilePeriodRuns(p)

	p.AmountSources = map[string][]string{}
	isMoney := func(f Field) bool { return f.Type == procedure.FieldMoney }
	isComputed := func(name string) bool { return cmp.Or(d.Field(name), &Field{}).Computed != nil }
	for _, f := range d.formMembers() {
		if !isMoney(f) && !slices.ContainsFunc(f.Columns, isMoney) {
			continue
		}
		typed := slices.DeleteFunc(d.WithSources([]string{f.Name}), isComputed)
		p.MoneyInputs = append(p.MoneyInputs, typed...)
		if f.Computed != nil {
			p.AmountSources[f.Name] = typed
		}
	}
}

// IsSamePost reports whether two stages are given to the same post. In a case that a street files, "the filing unit"
// (AtInitiator) and "the streets concerned" (AtStreets) are the same street, so the two count as equal.
func (d *Definition) IsSamePost(a, b *Stage) bool {
	normal := func(w Who) Who {
		if w.Role.Level() == procedure.Street && procedure.Where(w.At) == procedure.AtInitiator {
			w.At = string(procedure.AtStreets)
		}
		return w
	}
	return EqualJSON(normal(a.Who), normal(b.Who))
}
