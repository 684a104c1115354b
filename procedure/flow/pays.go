package flow

import (
	"slices"

	"gongzhi/procedure"
)

// recordsPayment reports whether some answer of the stage says that money has been paid.
func (s *Stage) recordsPayment() bool {
	return s != nil && slices.ContainsFunc(s.Answers, func(a Answer) bool { return a.Pays })
}

func (d *Definition) recordsPayment() bool {
	return slices.ContainsFunc(d.Lines(), func(l *Line) bool { return l.Ask.recordsPayment() })
}

// payingLines returns the stages that pay. Before format 6 many say so only by the code of an answer.
func (d *Definition) payingLines() []*Line {
	isPayment := func(a Answer) bool { return a.Pays || a.Answer == procedure.Paid }
	return slices.DeleteFunc(slices.Clone(d.Lines()), func(l *Line) bool {
		return l.Ask == nil || !slices.ContainsFunc(l.Ask.Answers, isPayment)
	})
}

// paidAmounts returns the money fields of a definition that pays. Private ones, such as an income, count only if there is no other.
func (d *Definition) paidAmounts() []string {
	var public, private []string
	for _, f := range d.Form {
		switch {
		case f.Type != procedure.FieldMoney:
		case len(f.Only) == 0:
			public = append(public, f.Name)
		default:
			private = append(private, f.Name)
		}
	}
	switch {
	case len(d.payingLines()) == 0:
		return nil
	case len(public) == 0:
		return private
	}
	return public
}

// possiblePayees returns the texts and tables that are entered before a payment and that its payer reads. A definition does not
// say which of them names the payee or the account.
func (d *Definition) possiblePayees() (names []string) {
	for _, f := range d.formMembers() {
		reads := func(l *Line) bool {
			return d.isLater(l.Name, f.At) && (len(f.Only) == 0 || slices.Contains(f.Only, l.Name))
		}
		isText := f.Type == procedure.FieldText || f.Type == procedure.FieldRows
		if isText && slices.ContainsFunc(d.payingLines(), reads) {
			names = append(names, f.Name)
		}
	}
	return names
}
