package flow

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
)

// Format is the latest version of the definition format. The meaning of a version never changes, because running
// cases replay on it.
const Format = 11

// Format11 is the first format in which a letter declares its meaning, and a payment its bank.
const Format11 = 11

// Format9 is the first format in which a stage declares that it advises, or what it pays.
const Format9 = 9

// format7 is the first format in which a change starts early, and a count of cases keeps its filed value.
const format7 = 7

// IsReadableFormat reports whether this program knows a format.
func IsReadableFormat(format int) bool { return format >= 1 && format <= Format }

// storedFormat returns the format with which d is stored. That is Format, unless d would then mean something else or
// could not be read again: such a definition keeps a format that has its meaning.
func (d *Definition) storedFormat() int {
	latest := *d
	latest.Format = Format

	switch {
	case !d.NeedsMeanings():
		return min(d.Format, MeaningsFormat-1)
	case d.Format < format7 && latest.hasChangesOfFormat7():
		return MeaningsFormat
	case d.GuessesPayments():
		return Format9 - 1
	case d.HasLine((*Line).HasUndeclaredLetter), d.Format < Format11 && d.HasLine(paysWithoutBank):
		return Format11 - 1
	}
	return Format
}

func paysWithoutBank(l *Line) bool {
	return l.Ask != nil && l.Ask.Payment != nil && l.Ask.Payment.Bank == ""
}

func repeatsFromField(l *Line) bool { return l.Every != nil && l.Every.From != "" }

// quotesTitle reports whether the author of l has put CaseTitle into a document.
func quotesTitle(l *Line) bool {
	if l.End != nil && l.End.Letter != nil {
		return slices.Contains(VariablesIn(l.End.Letter.To+l.End.Letter.Text), CaseTitle)
	}
	return slices.Contains(l.Issue.Variables(), CaseTitle)
}

// hasChangesOfFormat7 reports whether d, in its own format, has a change that format 6 reads differently.
func (d *Definition) hasChangesOfFormat7() bool {
	startsEarly := func(l *Line) bool { return d.StartsEarly(*l) }
	skipsRecount := func(f Field) bool { return d.keepsFiledCount(f) && d.IsUpdatable(f.Name) }
	return d.HasLine(startsEarly) || slices.ContainsFunc(d.Form, skipsRecount)
}

func (d *Definition) hasKeysOfFormat7() bool {
	namesPeople := func(e Entry) bool { return e.Filer || e.Approver }
	replacesHead := func(l *Line) bool { return slices.ContainsFunc(d.Form, l.Ask.ReplacesHead) }
	return d.asksLeaders() || d.HasLine(replacesHead) || slices.ContainsFunc(d.Form, Field.IsCapped) ||
		slices.ContainsFunc(d.RegisterEntries(), namesPeople)
}

// NeedsMeanings reports whether d has a construct of format 6 or later, with which every answer declares its meaning.
// Its street does not count: the server adds that to any file which a street's administrator imports.
func (d *Definition) NeedsMeanings() bool {
	exceedsWhole := func(t Test) bool { return t.Share != nil && t.Share.Num > t.Share.Den }
	return d.HasAnswer(func(a Answer) bool { return a.Means != "" || a.Overrules }) ||
		d.Confined || d.Appeal != "" || d.ConcernedLevel() == procedure.Street || d.readsFiler() ||
		d.hasKeysOfFormat7() || d.hasChangesOfFormat7() || d.namesOffices() || d.DeclaresMoney() ||
		d.HasLine(repeatsFromField) || d.HasLine(quotesTitle) ||
		slices.ContainsFunc(d.Starts, procedure.Role.IsAllStaff) ||
		slices.ContainsFunc(d.Form, d.isFieldOfFormat6) ||
		d.HasLine(d.isLineOfFormat6) ||
		slices.ContainsFunc(FlattenTests(d.AllTests()), exceedsWhole)
}

// isFieldOfFormat6 reports whether a field has a construct that format 6 introduced.
func (d *Definition) isFieldOfFormat6(f Field) bool {
	isNewColumn := func(column Field) bool { return column.Unique || column.Unprinted || column.Invoice != "" }
	return f.Op() == OpDays || d.countsChoices(f) || slices.ContainsFunc(f.Columns, isNewColumn)
}

// isLineOfFormat6 reports whether a line has a construct that format 6 introduced.
func (d *Definition) isLineOfFormat6(l *Line) bool {
	s := cmp.Or(l.Ask, &Stage{})
	isNewStage := s.Anytime || s.Coauthor || s.Internal || len(s.Updates) > 0
	leavesSharedClock := s.On != "" && s.HasDetour()
	return l.hasShorthand() || l.Nonbinding != "" || l.Unapproved != "" || l.NamesDecider() ||
		isNewStage || leavesSharedClock ||
		(l.Wait != nil && l.Wait.Through) ||
		(l.Issue != nil && len(l.Issue.Encloses) > 0) ||
		(l.Enter != nil && d.HasColumns(*l.Enter) && d.Field(l.Enter.Fields[0]).Type == procedure.FieldChoice)
}
