package flow

import (
	"cmp"
	"regexp"
)

// Before format 11, a letter does not declare whether it grants or refuses the application. This file guesses that from
// its wording and its position. Running cases depend on these rules, and on ReadDecision.

// interimPattern matches a letter that confirms a receipt, invites, asks for something or tells of the progress.
var interimPattern = regexp.MustCompile(
	`收[件到悉]|接收|提[交供醒]|补[充交齐]|公示|[面约]谈|[面笔]试|听证|[核调检协]查|考察|勘|评[审估议]|体检|验收|` +
		`会议|参加|征求|[延改]期|延长|进[度展]|正在|另行|[转移][交送办]|缴|整改|材料领取|领取材料`,
)

// MayGrant is the meaning of a letter to the applicant whose wording neither decides nor says that it is interim. Such
// a letter counts as a grant if the application has been consented to when it is issued. That is enough for a warning,
// but not for voiding the letter.
const MayGrant Meaning = "may grant"

// HasUndeclaredLetter reports whether l issues a letter that does not declare its meaning.
func (l *Line) HasUndeclaredLetter() bool { return l.Issue != nil && l.Issue.Means == "" }

// GuessAnnouncement returns the decision that the letter of l seems to announce, MayGrant, or "".
func (d *Definition) GuessAnnouncement(l Line) Meaning {
	if worded := ReadDecision(l.Issue.Title, l.Issue.Text); worded != "" {
		return worded
	}

	refusesTo := func(a Answer) bool { return a.Means == MeansRefusal && a.Then == l.Name }
	words, end := l.Issue.Title+"。"+l.Issue.Text, cmp.Or(d.EndAfterDocuments(l), &End{})
	isToApplicant := l.Issue.Applicant || l.Issue.To == "" || len(VariablesIn(l.Issue.To)) > 0
	switch {
	case end.TurnsDown() || d.HasAnswer(refusesTo):
		return MeansRefusal
	case isToApplicant && !hedgePattern.MatchString(words) && !interimPattern.MatchString(words):
		return MayGrant
	}
	return ""
}

// readsAsGrant reports whether the letter of l is taken to grant the application.
func (d *Definition) readsAsGrant(l Line) bool {
	appliesToo := func(o *Line) bool { return len(o.When) == 0 || EqualJSON(o.When, l.When) }
	refusesNext := func(o *Line) bool { return o.TurnsDown() && o.End == d.EndAfterDocuments(l) && appliesToo(o) }
	refuses := ReadDecision(l.Issue.Text) == MeansRefusal || d.HasLine(refusesNext)
	return !refuses && !interimPattern.MatchString(l.Issue.Title) &&
		ReadDecision(l.Issue.Title, l.Issue.Text) == MeansConsent
}

// guessLetterMeaning returns the declaration with which the letter of l has the effect that it has without one.
func (d *Definition) guessLetterMeaning(l Line) Meaning {
	switch {
	case d.readsAsGrant(l):
		return MeansConsent
	case d.GuessAnnouncement(l) == MeansRefusal:
		return MeansRefusal
	}
	return MeansDone
}

// WithLettersDeclared returns d, or a copy in which each letter that declared nothing has its guessed meaning.
func (d *Definition) WithLettersDeclared() *Definition {
	if !d.HasLine((*Line).HasUndeclaredLetter) {
		return d
	}

	declared, running := d.Clone(), d.Expand()
	for _, l := range declared.Lines() {
		if l.HasUndeclaredLetter() {
			l.Issue.Means = running.guessLetterMeaning(*l)
		}
	}
	return declared
}
