package flow

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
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

// meaningsFormat is the first format in which answers declare their meanings.
const meaningsFormat = 6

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
	return d.hasAnswer(func(a Answer) bool { return a.Means != "" })
}

// DeclareMeanings completes a definition of an earlier format to which something of format 6 has been added. Each
// answer gets the meaning that it has in the template or that is guessed for it, and each notice keeps its signature.
// Other definitions stay unchanged.
func (d *Definition) DeclareMeanings() {
	if !d.needsMeanings() || !d.hasAnswer(func(a Answer) bool { return a.Means == "" }) {
		return
	}
	d.borrowMeanings()
	for _, l := range d.Lines() {
		if l.Show != nil && l.Show.Signed == "" && d.Format < meaningsFormat {
			l.Show.Signed = variableFor(CaseHost)
		}
		for i, meaning := range d.meaningsOf(*l) {
			l.Ask.Answers[i].Means = meaning
		}
	}
}

// findUndeclared returns an error for the first answer without a meaning in a file whose format requires one, or nil.
func (d *Definition) findUndeclared() error {
	if d.Format < meaningsFormat || (d.Street != nil && !d.needsMeanings()) {
		return nil
	}
	for _, l := range d.Lines() {
		if l.Ask == nil {
			continue
		}
		if a := findFirst(l.Ask.Answers, func(a Answer) bool { return a.Means == "" }); a != nil {
			return unreadableError("「%.20s」的答复「%.30s」缺少 means。请写明其含义：consent（同意）、refusal（不同意）、return（退回）或 done（完成）。",
				l.Ask.Title, a.Label)
		}
	}
	return nil
}

// meaningsOf returns the meaning of each answer of a line, and nil for a line that is no stage.
func (d *Definition) meaningsOf(l Line) []Meaning {
	if l.Ask == nil {
		return nil
	}
	return slicex.Map(l.Ask.Answers, func(a Answer) Meaning { return d.meaningOf(l, a) })
}

// meaningOf returns the declared meaning of an answer of the stage l, or else guesses it from the answer's
// label, code and target.
func (d *Definition) meaningOf(l Line, a Answer) Meaning {
	if a.Means != "" {
		return a.Means
	}

	to := d.Line(a.Then)
	toStage := a.Then != "" && to != nil && to.Ask != nil
	refuses := a.readsAsRefusal() || a.Answer == procedure.Object || a.Answer == procedure.Refuse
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
	return a.isConsent() || isGuessedByCode
}

// isConsent reports whether an answer consents. If it declares no meaning, its label must read as consent. Its code
// says nothing, because the editor keeps the code when the label changes.
func (a Answer) isConsent() bool {
	if a.Means != "" {
		return a.Means == MeansConsent
	}
	return !strings.ContainsAny(a.Label, negations) && containsAny(a.Label, "同意", "批准", "通过", "准予")
}

func (a Answer) readsAsRefusal() bool {
	return containsAny(a.Label, "不同意", "不批准", "不通过", "未通过", "不予", "驳回")
}

func containsAny(text string, words ...string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(text, word) })
}

// canAgree reports whether a stage has an answer that consents, or one without a declared meaning whose code is Agree.
func (s *Stage) canAgree() bool { return slices.ContainsFunc(s.Answers, Answer.agrees) }

func (a Answer) agrees() bool { return a.isConsent() || (a.Means == "" && a.Answer == procedure.Agree) }

// decidesCase reports whether an answer of the stage decides on the application. The answers of a consultation do not,
// because they are only opinions. Nor does an answer that settles a request, such as for more time. An answer without a
// declared meaning does not either if any answer of its stage settles a request.
func (s *Stage) decidesCase(a Answer) bool {
	switch {
	case s.isAdvisory():
		return false
	case a.Means == "":
		return !slices.ContainsFunc(s.Answers, Answer.settlesRequest)
	}
	return !a.settlesRequest()
}

// settlesRequest reports whether an answer grants more time, or sends the case back from a detour.
func (a Answer) settlesRequest() bool {
	return a.Then == Back ||
		(a.isConsent() && slices.ContainsFunc(a.Clocks, func(act Act) bool { return act.Do == Extend }))
}

// leadsToRefusal reports whether an answer ends the case, possibly after documents, with the application turned down.
func (d *Definition) leadsToRefusal(a Answer) bool {
	to := d.Line(a.Then)
	if to != nil && to.Issue != nil {
		to = &Line{End: refusalAfterDocuments(to, d.allLists()...)}
	}
	return a.Then != "" && to != nil && to.End != nil && to.End.turnsDown()
}

func (e *End) turnsDown() bool { return e.State == procedure.Rejected || e.State == procedure.Refused }

// isStrict reports whether the definition has declared the meanings by which it is checked.
func (c *checker) isStrict() bool { return !c.borrows && c.d.DeclaresMeanings() }

// addMeaningFinding adds a flaw if the definition declares its meanings, and otherwise a warning.
func (c *checker) addMeaningFinding(code, format string, args ...any) {
	if c.isStrict() {
		c.addFlaw(code, format, args...)
		return
	}
	c.addWarning(code, format, args...)
}

// checkMeaning checks that an answer of the stage list[i] can have the meaning that it has.
func (c *checker) checkMeaning(list []Line, i int, a Answer) {
	l := list[i]
	means, decides := c.d.meaningOf(l, a), l.Ask.decidesCase(a)
	cosigned := l.Ask.Sign != procedure.Single && l.Ask.Sign != procedure.Any
	to := lineIndex(list, a.Then)
	if a.Then == "" {
		to = i + 1
	}

	switch {
	case means.Title() == "":
		c.addFlaw("answer.means", "请选择答复「%s」的含义", a.Label)
	case a.Overrules && means == MeansRefusal:
		c.addFlaw("answer.means", "「%s」的含义为不同意，不得用于推翻他人的否决意见", a.Label)
	case a.Resident != "" && (means == MeansConsent || a.Overrules):
		c.addMeaningFinding("consent.own", "「%s」属于审批，不得由居民答复。请删除居民答复按钮", a.Label)
	case means == MeansConsent && decides && to >= 0 && isRefusal(list, to) &&
		list[skipDocuments(list, to)].End.turnsDown():
		c.addMeaningFinding("consent.rejected",
			"「%s」的含义为同意，但答复后办件即办结为「未通过」。请修改其「后续流转」或含义", a.Label)
	case cosigned && decides && a.Answer != procedure.Object && means == MeansRefusal:
		c.addMeaningFinding("refusal.uncounted",
			"会签中「%s」未计为不同意，将被其他答复覆盖。请在该答复的「设置」中勾选「会签」一栏", a.Label)
	case cosigned && decides && a.Answer == procedure.Object && means != MeansRefusal && means != MeansReturn:
		c.addMeaningFinding("answer.means", "会签中「%s」计为不同意，其含义须为不同意或退回", a.Label)
	}
}

// checkWaivers checks the words with which a line departs from the rules on consent and refusal.
func (c *checker) checkWaivers(l Line) {
	if l.Nonbinding != "" {
		c.requireText(l.Nonbinding, "意见仅供参考的原因", 120)
	}
	if l.Unapproved != "" {
		c.requireText(l.Unapproved, "无需审批的原因", 120)
	}
}

// warnAboutMisleadingLabels warns of a button that reads as a refusal although the case goes on as after consent.
func (c *checker) warnAboutMisleadingLabels(l Line) {
	for _, a := range l.Ask.Answers {
		goesOn := a.Means == MeansConsent || (a.Means == MeansDone && a.Then == "")
		if goesOn && a.readsAsRefusal() && l.Ask.decidesCase(a) {
			c.addWarning("answer.label", "「%s」字面表示不同意，但含义设为「%s」，办件将继续流转。请核对",
				a.Label, a.Means.Title())
		}
	}
}
