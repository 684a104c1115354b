package checker

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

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
func (c *checker) checkMeaning(list []flow.Line, i int, a flow.Answer) {
	l := list[i]
	means, decides := c.d.MeaningOf(l, a), l.Ask.DecidesCase(a)
	cosigned := l.Ask.Sign != procedure.Single && l.Ask.Sign != procedure.Any
	to := flow.LineIndex(list, a.Then)
	if a.Then == "" {
		to = i + 1
	}

	switch {
	case means.Title() == "":
		c.addFlaw("answer.means", "请选择答复「%s」的含义", a.Label)
	case a.Overrules && means == flow.MeansRefusal:
		c.addFlaw("answer.means", "「%s」的含义为不同意，不得用于推翻他人的否决意见", a.Label)
	case a.Resident != "" && (means == flow.MeansConsent || a.Overrules):
		c.addMeaningFinding("consent.own", "「%s」属于审批，不得由居民答复。请删除居民答复按钮", a.Label)
	case means == flow.MeansConsent && decides && to >= 0 && flow.IsRefusal(list, to) &&
		list[flow.SkipDocuments(list, to)].End.TurnsDown():
		c.addMeaningFinding("consent.rejected",
			"「%s」的含义为同意，但答复后办件即办结为「未通过」。请修改其「后续流转」或含义", a.Label)
	case cosigned && decides && a.Answer != procedure.Object && means == flow.MeansRefusal:
		c.addMeaningFinding("refusal.uncounted",
			"会签中「%s」未计为不同意，将被其他答复覆盖。请在该答复的「设置」中勾选「会签」一栏", a.Label)
	case cosigned && decides && a.Answer == procedure.Object && means != flow.MeansRefusal && means != flow.MeansReturn:
		c.addMeaningFinding("answer.means", "会签中「%s」计为不同意，其含义须为不同意或退回", a.Label)
	}
}

// checkWaivers checks the words with which a line departs from the rules on consent and refusal.
func (c *checker) checkWaivers(l flow.Line) {
	if l.Nonbinding != "" {
		c.requireText(l.Nonbinding, "意见仅供参考的原因", 120)
	}
	if l.Unapproved != "" {
		c.requireText(l.Unapproved, "无需审批的原因", 120)
	}
}

// warnAboutMisleadingLabels warns of a button that reads as a refusal although the case goes on as after consent.
func (c *checker) warnAboutMisleadingLabels(l flow.Line) {
	for _, a := range l.Ask.Answers {
		goesOn := a.Means == flow.MeansConsent || (a.Means == flow.MeansDone && a.Then == "")
		if goesOn && a.ReadsAsRefusal() && l.Ask.DecidesCase(a) {
			c.addWarning("answer.label", "「%s」字面表示不同意，但含义设为「%s」，办件将继续流转。请核对",
				a.Label, a.Means.Title())
		}
	}
}

// warnAboutUnexplainedRefusals warns of each end at which a resident is turned down without learning why. He reads only
// letters and the opinions of answers that are told to him.
func (c *checker) warnAboutUnexplainedRefusals() {
	if !c.d.Public {
		return
	}

	expanded := c.d.Expand() // its answers lead to an end's letter, and it has those of the hearings
	for _, l := range c.d.Lines() {
		refusesUntold := func(a flow.Answer) bool { return a.Means == flow.MeansRefusal && a.Then == l.Name && !a.Told }
		if l.End != nil && l.End.TurnsDown() && expanded.HasAnswer(refusesUntold) {
			c.locateAtLine(*l)
			c.addWarning("refusal.unexplained", "居民看不到不予批准的理由和救济途径。请勾选「书面告知申请人」")
		}
	}
}
