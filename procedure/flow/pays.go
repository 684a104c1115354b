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

// fieldsOfPayer returns the fields of some types that a paying stage may read, in the order in which they are entered. Before
// format 6 many stages say that they pay only by the code of an answer.
func (d *Definition) fieldsOfPayer(types ...procedure.FieldType) []Field {
	lines := d.Lines()
	isPayment := func(a Answer) bool { return a.Pays || a.Answer == procedure.Paid }
	fields := slices.DeleteFunc(d.formMembers(), func(f Field) bool {
		return !slices.Contains(types, f.Type) || !slices.ContainsFunc(lines, func(l *Line) bool {
			isEntered := d.isLater(l.Name, f.At) || f.At == l.Name && f.Type == procedure.FieldMoney
			mayRead := len(f.Only) == 0 || slices.Contains(f.Only, l.Name)
			return l.Ask != nil && slices.ContainsFunc(l.Ask.Answers, isPayment) && isEntered && mayRead
		})
	})
	place := func(f Field) int {
		return slices.IndexFunc(lines, func(l *Line) bool { return l.Name == f.At && f.At != "" })
	}
	slices.SortStableFunc(fields, func(a, b Field) int { return place(a) - place(b) })
	return fields
}

// paidAmounts returns the money fields of a definition that pays.
func (d *Definition) paidAmounts() []string {
	return procedure.Map(d.fieldsOfPayer(procedure.FieldMoney), func(f Field) string { return f.Name })
}

// possiblePayees returns the fields that may name the payee or the account, which a definition does not declare: the private
// texts and tables that its payer reads or, without any, the public ones.
func (d *Definition) possiblePayees() []string {
	fields := d.fieldsOfPayer(procedure.FieldText, procedure.FieldRows)
	if private := slices.DeleteFunc(slices.Clone(fields), func(f Field) bool { return len(f.Only) == 0 }); len(private) > 0 {
		fields = private
	}
	return procedure.Map(fields, func(f Field) string { return f.Name })
}
