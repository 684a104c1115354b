package flow

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// A letter may grant an application that a later stage refuses. This file finds such letters, and withdraws them.

// letterMeaning returns what the letter of l declares, or else what is guessed for it.
func (d *Definition) letterMeaning(l Line) Meaning {
	if l.HasUndeclaredLetter() {
		return d.guessLetterMeaning(l)
	}
	return l.Issue.Means
}

// describeLetterMeaning returns the meaning of the letter of l in brackets, or "" if l issues none.
func (d *Definition) describeLetterMeaning(l Line) string {
	if l.Issue == nil {
		return ""
	}
	return "（" + LetterWords[d.letterMeaning(l)] + "）"
}

// Grants reports whether the line l issues a letter that grants the application, and that a later refusal would void.
// It is false for the letter of a single period, and for one that needs no approval.
func (d *Definition) Grants(l Line) bool {
	return l.Issue != nil && l.Unapproved == "" && !d.IsPeriodic(l) && d.letterMeaning(l) == MeansConsent
}

// VoidingLetter returns the letter that withdraws the letter grant when the case is turned down at the line end. It has
// the same addressee, and quotes the refuser's opinion as the reason. Unless the refusing answer is marked as Told, the
// text of the end replaces that opinion if the letter goes to the applicant or the refusing stage is internal.
func (d *Definition) VoidingLetter(grant procedure.IssuedLetter, end Line, values Values) procedure.IssuedLetter {
	const title = "case.voided"
	reason := VariableFor(CaseReason)
	refuser := d.findDeciders(end, values).refuser
	if refuser != "" && (grant.Applicant || d.Stage(refuser).Internal) && !d.AnswerOf(values.Get(refuser)).Told {
		reason = end.End.Text
	}

	issue := Issue{
		Title:     "撤销{" + title + "}的通知",
		Signed:    VariableFor(CaseRefuser),
		Applicant: grant.Applicant,
		Text: "本办件最终未获通过，此前出具的《{" + title + "}》予以撤销，自即日起不再有效。\n理由：" + reason +
			phrase.If(d.Public, "\n{case.appeal}"),
	}

	letter := d.Letter(Line{Name: end.Name, Issue: &issue}, values.With(Value{Name: title, Is: grant.Title}))
	letter.Line = grant.Line
	letter.Subject = grant.Subject
	letter.To = grant.To
	letter.Withdraws = true
	for _, name := range VariablesIn(grant.To) {
		letter.Values[name] = cmp.Or(letter.Values[name], grant.Values[name])
		letter.Private = slicex.AppendMissing(letter.Private, phrase.If(slices.Contains(grant.Private, name), name))
	}

	return letter
}

// TurnsDown reports whether the line l ends the case with its application turned down.
func (l Line) TurnsDown() bool { return l.End != nil && l.End.TurnsDown() }
