package flow

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// The authors of a definition label its answers freely, so each answer also has a meaning, such as consent or refusal.
// The checker uses it to prove that no case can end against its answers. In older definitions it is guessed.

// Meaning is what an answer says about the application.
type Meaning string

// The meanings of answers.
const (
	MeansConsent Meaning = "consent" // it counts unless the filer or the resident can give it
	// it needs an opinion, and stands until its stage is reached again or it is overruled
	MeansRefusal Meaning = "refusal"
	MeansReturn  Meaning = "return" // something has to be corrected or done again
	MeansDone    Meaning = "done"   // work is reported or the matter passed on; nothing is decided
)

// MeaningsFormat is the first format in which answers declare their meanings.
const MeaningsFormat = 6

var meaningTitles = map[Meaning]string{
	MeansConsent: "同意",
	MeansRefusal: "不同意",
	MeansReturn:  "退回",
	MeansDone:    "完成",
}

// Title returns the Chinese word for the meaning, or "" for an unknown one.
func (m Meaning) Title() string { return meaningTitles[m] }

// DeclaresMeanings reports whether some answer says what it means. Such a definition is refused if a case can end
// against its answers. Any other gets warnings, because its meanings are only guessed.
func (d *Definition) DeclaresMeanings() bool {
	return d.HasAnswer(func(a Answer) bool { return a.Means != "" })
}

// DeclareMeanings completes a definition of an earlier format to which something of format 6 has been added. Each
// answer gets the meaning that it has in the template or that is guessed for it, and each notice keeps its signature.
// Other definitions stay unchanged.
func (d *Definition) DeclareMeanings() {
	if !d.NeedsMeanings() || !d.HasAnswer(func(a Answer) bool { return a.Means == "" }) {
		return
	}
	d.BorrowMeanings()
	for _, l := range d.Lines() {
		if l.Show != nil && l.Show.Signed == "" && d.Format < MeaningsFormat {
			l.Show.Signed = VariableFor(CaseHost)
		}
		for i, meaning := range d.MeaningsOf(*l) {
			l.Ask.Answers[i].Means = meaning
		}
	}
}

// MeaningsOf returns the meaning of each answer of a line, and nil for a line that is no stage.
func (d *Definition) MeaningsOf(l Line) []Meaning {
	if l.Ask == nil {
		return nil
	}
	return slicex.Map(l.Ask.Answers, func(a Answer) Meaning { return d.MeaningOf(l, a) })
}

// MeaningOf returns the declared meaning of an answer of the stage l, or else guesses it from the answer's
// label, code and target.
func (d *Definition) MeaningOf(l Line, a Answer) Meaning {
	if a.Means != "" {
		return a.Means
	}

	to := d.Line(a.Then)
	toStage := a.Then != "" && to != nil && to.Ask != nil
	refuses := a.ReadsAsRefusal() || a.Answer == procedure.Object || a.Answer == procedure.Refuse
	switch {
	case a.meansConsent():
		return MeansConsent
	case d.leadsToRefusal(a), refuses && !toStage:
		return MeansRefusal
	case refuses, toStage && to.Ask.Corrects:
		return MeansReturn
	}

	return MeansDone
}

const negations = "不未没"

// meansConsent reports whether the declared or guessed meaning of an answer is consent.
func (a Answer) meansConsent() bool {
	isGuessedByCode := a.Means == "" && a.Answer == procedure.Agree && !strings.ContainsAny(a.Label, negations)
	return a.IsConsent() || isGuessedByCode
}

// IsConsent reports whether an answer consents. If it declares no meaning, its label must read as consent. Its code
// says nothing, because the editor keeps the code when the label changes.
func (a Answer) IsConsent() bool {
	if a.Means != "" {
		return a.Means == MeansConsent
	}
	return !strings.ContainsAny(a.Label, negations) && phrase.ContainsAny(a.Label, "同意", "批准", "通过", "准予")
}

// ReadsAsRefusal reports whether the label of a has words of refusal.
func (a Answer) ReadsAsRefusal() bool {
	return phrase.ContainsAny(a.Label, "不同意", "不批准", "不通过", "未通过", "不予", "驳回")
}

// canAgree reports whether a stage has an answer that consents, or one without a declared meaning whose code is Agree.
func (s *Stage) canAgree() bool { return slices.ContainsFunc(s.Answers, Answer.Agrees) }

// Agrees reports whether a means consent, or has the code of agreement and declares no meaning.
func (a Answer) Agrees() bool { return a.IsConsent() || (a.Means == "" && a.Answer == procedure.Agree) }

// DecidesCase reports whether an answer of the stage decides on the application. The answers of a consultation do not,
// because they are only opinions. Nor does an answer that settles a request, such as for more time. An answer without a
// declared meaning does not either if any answer of its stage settles a request.
func (s *Stage) DecidesCase(a Answer) bool {
	switch {
	case s.IsAdvisory():
		return false
	case a.Means == "":
		return !slices.ContainsFunc(s.Answers, Answer.settlesRequest)
	}
	return !a.settlesRequest()
}

// settlesRequest reports whether an answer grants more time, or sends the case back from a detour.
func (a Answer) settlesRequest() bool {
	return a.Then == Back ||
		(a.IsConsent() && slices.ContainsFunc(a.Clocks, func(act Act) bool { return act.Do == Extend }))
}

// leadsToRefusal reports whether an answer ends the case, possibly after documents, with the application turned down.
func (d *Definition) leadsToRefusal(a Answer) bool {
	to := d.Line(a.Then)
	if to != nil && to.Issue != nil {
		to = &Line{End: refusalAfterDocuments(to, d.allLists()...)}
	}
	return a.Then != "" && to != nil && to.End != nil && to.End.TurnsDown()
}

// TurnsDown reports whether e closes the case as rejected or refused.
func (e *End) TurnsDown() bool { return e.State == procedure.Rejected || e.State == procedure.Refused }

// CanConsent reports whether l asks for consent or opens a linked case.
func CanConsent(l *Line) bool { return l.Open != nil || AsksConsent(l) }

// AsksConsent reports whether l is a stage with an answer that consents to the case.
func AsksConsent(l *Line) bool {
	return l.Ask != nil &&
		slices.ContainsFunc(l.Ask.Answers, func(a Answer) bool { return a.Agrees() && l.Ask.DecidesCase(a) })
}
