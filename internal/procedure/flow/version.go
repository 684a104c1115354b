package flow

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
)

// Format is the latest version of the definition format. The meaning of a version never changes, because running
// cases replay on it.
const Format = 11

// format11 is the first format in which a letter declares its meaning, and a payment its bank.
const format11 = 11

// format9 is the first format in which a stage declares that it advises, or what it pays.
const format9 = 9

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
	case !d.needsMeanings():
		return min(d.Format, meaningsFormat-1)
	case d.Format < format7 && latest.hasChangesOfFormat7():
		return meaningsFormat
	case d.guessesPayments():
		return format9 - 1
	case d.hasLine((*Line).hasUndeclaredLetter), d.Format < format11 && d.hasLine(paysWithoutBank):
		return format11 - 1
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
		return slices.Contains(variablesIn(l.End.Letter.To+l.End.Letter.Text), CaseTitle)
	}
	return slices.Contains(l.Issue.variables(), CaseTitle)
}

// hasChangesOfFormat7 reports whether d, in its own format, has a change that format 6 reads differently.
func (d *Definition) hasChangesOfFormat7() bool {
	startsEarly := func(l *Line) bool { return d.startsEarly(*l) }
	skipsRecount := func(f Field) bool { return d.keepsFiledCount(f) && d.isUpdatable(f.Name) }
	return d.hasLine(startsEarly) || slices.ContainsFunc(d.Form, skipsRecount)
}

func (d *Definition) hasKeysOfFormat7() bool {
	namesPeople := func(e Entry) bool { return e.Filer || e.Approver }
	replacesHead := func(l *Line) bool { return slices.ContainsFunc(d.Form, l.Ask.replacesHead) }
	return d.asksLeaders() || d.hasLine(replacesHead) || slices.ContainsFunc(d.Form, Field.isCapped) ||
		slices.ContainsFunc(d.registerEntries(), namesPeople)
}

// needsMeanings reports whether d has a construct of format 6 or later, with which every answer declares its meaning.
// Its street does not count: the server adds that to any file which a street's administrator imports.
func (d *Definition) needsMeanings() bool {
	exceedsWhole := func(t Test) bool { return t.Share != nil && t.Share.Num > t.Share.Den }
	return d.hasAnswer(func(a Answer) bool { return a.Means != "" || a.Overrules }) ||
		d.Confined || d.Appeal != "" || d.ConcernedLevel() == procedure.Street || d.readsFiler() ||
		d.hasKeysOfFormat7() || d.hasChangesOfFormat7() || d.namesOffices() || d.declaresMoney() ||
		d.hasLine(repeatsFromField) || d.hasLine(quotesTitle) ||
		slices.ContainsFunc(d.Starts, procedure.Role.IsAllStaff) ||
		slices.ContainsFunc(d.Form, d.isFieldOfFormat6) ||
		d.hasLine(d.isLineOfFormat6) ||
		slices.ContainsFunc(flattenTests(d.allTests()), exceedsWhole)
}

// isFieldOfFormat6 reports whether a field has a construct that format 6 introduced.
func (d *Definition) isFieldOfFormat6(f Field) bool {
	isNewColumn := func(column Field) bool { return column.Unique || column.Unprinted || column.Invoice != "" }
	return f.op() == OpDays || d.countsChoices(f) || slices.ContainsFunc(f.Columns, isNewColumn)
}

// isLineOfFormat6 reports whether a line has a construct that format 6 introduced.
func (d *Definition) isLineOfFormat6(l *Line) bool {
	s := cmp.Or(l.Ask, &Stage{})
	isNewStage := s.Anytime || s.Coauthor || s.Internal || len(s.Updates) > 0
	leavesSharedClock := s.On != "" && s.hasDetour()
	return l.hasShorthand() || l.Nonbinding != "" || l.Unapproved != "" || l.namesDecider() ||
		isNewStage || leavesSharedClock ||
		(l.Wait != nil && l.Wait.Through) ||
		(l.Issue != nil && len(l.Issue.Encloses) > 0) ||
		(l.Enter != nil && d.hasColumns(*l.Enter) && d.Field(l.Enter.Fields[0]).Type == procedure.FieldChoice)
}
