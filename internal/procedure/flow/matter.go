package flow

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// This file builds the short summary of a case (its "matter") and the one-line gist for lists and messages. Both are
// picked from the form by the types of its fields.

const (
	longestFact    = 24 // a length in characters
	leadingAmounts = 2  // so many amounts stand before the dates
	leadingTimes   = 3  // so many dates and parts of a day are in a gist
	dateRangeTitle = "起止日期"
)

// matterParts are the values of a form that say what a case is about, by their kind.
type matterParts struct {
	line    procedure.MatterFact // the first long text of the filing
	amounts []procedure.MatterFact
	times   []procedure.MatterFact // dates that were typed at the filing, and parts of a day
	others  []procedure.MatterFact
}

// describeMatter derives the matter of a case from its form: who asks, for how much and when, and then the other short
// values. Private fields are left out even for those who may read them.
func (i FormIntake) describeMatter(_ context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	parts := i.collectMatter(in, func(f Field) bool { return len(f.Only) == 0 })
	leading := min(len(parts.amounts), leadingAmounts)
	facts := slices.Concat(parts.amounts[:leading], parts.times, parts.amounts[leading:], parts.others)
	if name := i.askerName(in.FiledBy); name != "" {
		facts = slices.Insert(facts, 0, procedure.MatterFact{Title: "发起人", Text: name})
	}
	if !slices.ContainsFunc(facts, func(f procedure.MatterFact) bool { return f.Text == in.Applicant }) {
		facts = append(facts, in.Filer("发起单位"))
	}
	return procedure.NewMatter(parts.line, facts...), nil
}

// Gist returns what lists and messages add to a case's title: who asks, when and for how much. Messages leave
// the platform, so it has no typed text, no private field and nothing that depends on one. It is empty for a
// form that cannot be read.
func (p *Published) Gist(title string, by procedure.Actor, form json.RawMessage) string {
	in, err := p.Procedure.ReadMatterSource(form, func(code string) string { return code })
	if err != nil {
		return ""
	}

	parts := p.collectMatter(in, func(f Field) bool { return !p.isWithheld(f) && !p.isRateOfWithheld(f) })
	words := []string{p.askerName(by)}
	for _, fact := range parts.times[:min(len(parts.times), leadingTimes)] {
		words = append(words, p.describeTime(fact))
	}

	for _, fact := range parts.amounts[:min(len(parts.amounts), leadingAmounts)] {
		words = append(words, fact.Title+" "+fact.Text)
	}
	words = slices.DeleteFunc(words, func(word string) bool { return word == "" || strings.Contains(title, word) })
	return strings.Join(words, "，")
}

// isWithheld reports whether a field is private or depends on a private one.
func (p *Published) isWithheld(f Field) bool {
	return len(f.Only) > 0 || len(p.Definition.privateInputs(f)) > 0
}

// isRateOfWithheld reports whether f is a factor of a product that is withheld as private, such as a unit price. If it
// were shown alone, readers would mistake it for the total.
func (p *Published) isRateOfWithheld(f Field) bool {
	return slices.ContainsFunc(p.Definition.Form, func(total Field) bool {
		isProduct := total.Computed != nil && total.Computed.Op == OpProduct
		return isProduct && slices.Contains(total.Computed.Of, f.Name) && p.isWithheld(total)
	})
}

// describeTime returns the text for one of matterParts.times. It includes the title only if the value
// alone would be unclear.
func (p *Published) describeTime(fact procedure.MatterFact) string {
	switch {
	case p.Definition.Field(fact.Fields[0]).Type == procedure.FieldYes:
		return fact.Title
	case len(fact.Fields) > 1, namesPartOfDay(fact.Text): // a range, or 上午
		return fact.Text
	}
	return fact.Title + " " + fact.Text
}

// askerName returns the applicant's name if a member of staff has filed the case, and otherwise "". It is also "" in a
// procedure for residents, where staff only enter applications for other people.
func (p *Published) askerName(by procedure.Actor) string {
	return phrase.If(by.IsStaff() && !p.Definition.Public, by.Name)
}

// collectMatter groups the filled fields for which isShown is true into the parts of the case's summary.
func (p *Published) collectMatter(in procedure.MatterSource, isShown func(Field) bool) (parts matterParts) {
	fields := slicex.Filter(p.Definition.Form, func(f Field) bool {
		return isShown(f) && in.Text(f.Name) != "" && f.Name != p.Definition.Triage
	})

	var said []string
	for _, f := range fields {
		fact := in.Field(f.Title, f.Name)
		switch {
		case slices.Contains(said, f.Name):
		case f.Type == procedure.FieldLong:
			if parts.line.Text == "" && f.At == "" {
				parts.line = fact
			}
		case f.Type == procedure.FieldMoney:
			parts.amounts = append(parts.amounts, fact)
		case f.isFiledDate():
			fact = p.describeDate(in, f, fields)
			said = append(said, fact.Fields...)
			parts.times = append(parts.times, fact)
		case f.Type == procedure.FieldChoice && namesPartOfDay(fact.Text),
			f.Type == procedure.FieldYes && namesPartOfDay(f.Title):
			parts.times = append(parts.times, fact)
		case f.Type == procedure.FieldNumber:
			fact.Text = procedure.NumberText(in.Number(f.Name), f.Places, f.Unit)
			parts.others = append(parts.others, fact)
		case isShortFact(f, fact):
			parts.others = append(parts.others, fact)
		}
	}

	return parts
}

// describeDate returns the date field first as a fact, which is a period if one of fields holds its last day. A
// period of one day also covers the field that counts its days. That count is then not shown, because it would
// contradict a half day.
func (p *Published) describeDate(in procedure.MatterSource, first Field, fields []Field) procedure.MatterFact {
	last := slicex.Locate(fields, func(f Field) bool { return p.Definition.isDateRange(first, f) })
	if last == nil {
		return in.Field(first.Title, first.Name)
	}
	fact := in.Period(dateRangeTitle, first.Name, last.Name)
	count := p.Definition.findDayCount(first, *last)
	if count != nil && in.Text(first.Name) == in.Text(last.Name) {
		fact.Fields = append(fact.Fields, count.Name)
	}
	return fact
}

// namesPartOfDay reports whether a text mentions a half day, morning or afternoon. Definitions do not mark such fields,
// so it looks for words. The result only decides where a value is displayed.
func namesPartOfDay(text string) bool {
	return slices.ContainsFunc([]string{"半天", "上午", "下午"}, func(word string) bool {
		return strings.Contains(text, word)
	})
}

func isShortFact(f Field, fact procedure.MatterFact) bool {
	const longestCheckbox = 10 // a longer title is a declaration that everybody ticks
	switch f.Type {
	case procedure.FieldYes:
		return utf8.RuneCountInString(f.Title) <= longestCheckbox
	case procedure.FieldText, procedure.FieldDate, procedure.FieldChoice, procedure.FieldChoices, procedure.FieldUnit,
		procedure.FieldUnits:
		return utf8.RuneCountInString(fact.Text) <= longestFact
	}
	return false
}
