package ballot

import "gongzhi/rules"

// A vote can pass by its own rule and still not be the decision of owners that article 278 of the Civil Code requires.
// This file words that for notices, tasks and pages.

// MissesArt278 reports whether the vote has passed by its own rule with fewer owners or less area than the article
// requires for building works.
func (r Result) MissesArt278() bool {
	law := r.Verdict.Art278
	return r.Verdict.Outcome == rules.Passed && law != nil && law.Known && !law.Satisfied
}

// Art278Caveat returns the sentence, without a full stop, that limits what a passed vote allows. It is empty if the
// vote has failed or satisfies the article.
func (r Result) Art278Caveat() string {
	law := r.Verdict.Art278
	switch {
	case r.MissesArt278():
		return "本次表决的人数和面积未达到《民法典》第二百七十八条对改建、重建等事项的要求，此类事项须依照该条另行表决"
	case r.Verdict.Outcome == rules.Passed && law != nil && !law.Known:
		return "本次表决不是业主共同决定，涉及《民法典》第二百七十八条所列事项的，须另行组织业主表决"
	}
	return ""
}

// describeTest returns a test's figure, the share that the rule requires, and whether that is reached. Two figures
// that are rounded to the same percentage can differ in this.
func (r Result) describeTest(test rules.TestResult) string {
	return r.describeFigure(test) + "，" + describeVerdict(test)
}

// describeVerdict says whether a test is met, and which share it requires.
func describeVerdict(test rules.TestResult) string {
	verdict := "未达到规定比例"
	if test.Met {
		verdict = "达到规定比例"
	}
	return verdict + "（" + test.Ratio.String() + "）"
}

// describeFigure returns what a test compares, and its figure unless that is withheld.
func (r Result) describeFigure(test rules.TestResult) string {
	if r.Withholds(test) {
		return test.Title + "（" + test.Shown + "）"
	}
	return test.Title + " " + test.Shown
}
