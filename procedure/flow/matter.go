package flow

import (
	"cmp"
	"context"
	"slices"
	"unicode/utf8"

	"gongzhi/procedure"
)

// describeMatter derives the matter of a case from its form. The line is the first long text of the filing, or else the definition's
// summary. The facts are the short values, amounts first. Private fields are left out even for those who may read them.
func (i intake) describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	const longestFact = 24
	var line procedure.MatterFact
	var amounts, others []procedure.MatterFact
	for _, f := range i.Definition.Form {
		fact := in.Field(f.Title, f.Name)
		if len(f.Only) > 0 || fact.Text == "" {
			continue
		}
		switch f.Type {
		case procedure.FieldLong:
			if line.Text == "" && f.At == "" {
				line = fact
			}
		case procedure.FieldMoney:
			amounts = append(amounts, fact)
		case procedure.FieldNumber:
			fact.Text = procedure.NumberText(in.Number(f.Name), f.Places, f.Unit)
			others = append(others, fact)
		case procedure.FieldText, procedure.FieldDate, procedure.FieldChoice, procedure.FieldChoices, procedure.FieldUnit, procedure.FieldUnits:
			if utf8.RuneCountInString(fact.Text) <= longestFact {
				others = append(others, fact)
			}
		}
	}
	line.Text = cmp.Or(line.Text, i.Definition.Summary)
	facts := append(amounts, others...)
	if !slices.ContainsFunc(facts, func(f procedure.MatterFact) bool { return f.Text == in.Applicant }) {
		facts = append(facts, in.Filer("发起单位"))
	}
	return procedure.NewMatter(line, facts...), nil
}
