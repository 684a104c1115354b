package rules

import (
	"fmt"
	"strconv"
	"strings"
)

// This file decides whether a vote on a renovation has passed. A rule consists of tests, each of which requires a
// share of the voters to take part or to agree.

// Outcome is the result of a vote.
type Outcome string

// The outcomes.
const (
	Passed   Outcome = "passed"
	Rejected Outcome = "rejected"
	Invalid  Outcome = "invalid" // too few took part: nothing is decided
)

// Label returns the Chinese name of the outcome.
func (o Outcome) Label() string {
	return map[Outcome]string{Passed: "通过", Rejected: "未通过", Invalid: "参与未达规定比例，表决不成立"}[o]
}

// TestResult is the result of one test: it is met if Left/Right reaches the test's ratio, compared in integers.
type TestResult struct {
	ConsentTest
	Title   string `json:"title" doc:"the test in Chinese"`
	Left    int64  `json:"left" doc:"the weight of the group in part: heads, or area in 0.01 m²"`
	Right   int64  `json:"right" doc:"the weight of the group in whole, in the same measure"`
	Met     bool   `json:"met" doc:"whether left divided by right reaches the ratio, compared in integers"`
	Decides bool   `json:"decides" doc:"whether met affects the outcome; false if right is 0, or if this is a test of consent and the quorum is not met"`
	Shown   string `json:"shown" doc:"the share for people to read: the percentage rounded down, with the exact fraction"`
}

// Verdict is the result of a vote under a rule, with every test.
type Verdict struct {
	Rule       string       `json:"rule" doc:"the id of the consent rule, such as cc278.special; the ids seed75.* are the rules of 75 % consent"`
	Silent     Silent       `json:"silent" doc:"the way voters without a ballot were counted: none (not taking part), abstainIfSigned (abstaining, if they signed for a ballot or logged in) or followMajority (joining the majority)"`
	Totals     Totals       `json:"totals" doc:"the sums of the valid ballots that were judged"`
	Tests      []TestResult `json:"tests" doc:"the result of each test of the rule"`
	Outcome    Outcome      `json:"outcome" doc:"the result of the vote: passed, rejected, or invalid if too few took part"`
	Conditions []string     `json:"conditions,omitempty" doc:"the conditions that must hold in addition to the count, whatever the outcome; people confirm them"`
	Warning    string       `json:"warning,omitempty" doc:"a Chinese warning about the way silent voters were counted, if that needs one"`
	Art278     *Art278      `json:"art278,omitempty" doc:"the check of the same ballots against art. 278 of the Civil Code, which governs the joint decisions of home owners; absent if the rule is that article's own"`
}

// Headline returns the outcome in one line, with the fraction that decided it: 通过：同意 45/59 人.
func (v Verdict) Headline() string {
	for _, t := range v.Tests {
		if t.Quorum() == (v.Outcome == Invalid) && t.Met == (v.Outcome == Passed) {
			return fmt.Sprintf("%s：%s", v.Outcome.Label(), t.Fraction(v.Totals.Counting))
		}
	}
	return v.Outcome.Label()
}

// Fraction formats what t compared, without the percentage: 同意 45/59 人.
func (t TestResult) Fraction(c Counting) string {
	who, part := "同意", Thousands(t.Left)
	if t.Quorum() {
		who = "参与"
	}
	if t.Measure == Area {
		part = formatArea(t.Left)
	}
	return who + " " + part + "/" + t.Measure.formatAmount(t.Right, c)
}

// Needed formats the fewest heads or the least area that would have met t: 45 人. It is empty if no amount would
// have been enough.
func (t TestResult) Needed(c Counting) string {
	least := t.Ratio.Least(t.Right)
	if least == Unreachable {
		return ""
	}
	return t.Measure.formatAmount(least, c)
}

// Art278 says whether the same ballots also satisfy art. 278 of the Civil Code, for the
// matters that need three quarters (items 6 to 8).
type Art278 struct {
	Known     bool   `json:"known" doc:"whether the ballots can be checked against the article, which counts owners by heads and area"`
	Satisfied bool   `json:"satisfied" doc:"whether the ballots meet the article's tests for the matters that need three quarters"`
	Text      string `json:"text" doc:"the finding as a Chinese sentence"`
}

// Judge applies rule r to the totals of a closed vote and returns the verdict.
func Judge(r ConsentRule, t Totals) (Verdict, error) {
	if err := r.checkTotals(t); err != nil {
		return Verdict{}, err
	}

	results, outcome := r.evaluateTests(t)
	for i := range results {
		results[i].Title = results[i].ConsentTest.Title(t.Counting)
		results[i].Shown = formatShare(results[i].Measure, results[i].Left, results[i].Right)
	}

	return Verdict{
		Rule:       r.ID,
		Silent:     r.Silent,
		Totals:     t,
		Tests:      results,
		Outcome:    outcome,
		Conditions: r.Conditions,
		Warning:    r.Silent.Warning(),
		Art278:     r.compareWithArt278(t),
	}, nil
}

// checkTotals returns an error if r does not allow t's unit of counting, r's mode of silent votes is unknown,
// or t is inconsistent.
func (r ConsentRule) checkTotals(t Totals) error {
	if !r.Admits(t.Counting) {
		return newError(CodeConsentCounting, "规则“%s”不能按“%.60s”计票", r.Title, t.Counting)
	}
	if r.Silent.Label() == "" {
		return newError(CodeConsentSilent, "未表决票的计算方式 %.60q 无效", r.Silent)
	}
	return t.check()
}

// evaluateTests applies every test of the rule to the totals, and returns the results and the outcome of the vote.
func (r ConsentRule) evaluateTests(t Totals) ([]TestResult, Outcome) {
	groups := t.groups(r.Silent)
	results := make([]TestResult, len(r.Tests))
	valid, agreed := true, true
	for i, test := range r.Tests {
		left, right := test.Measure.In(groups[test.Part]), test.Measure.In(groups[test.Whole])
		met := test.Ratio.OK(left, right)
		results[i] = TestResult{ConsentTest: test, Left: left, Right: right, Met: met, Decides: right > 0}
		if test.Quorum() {
			valid = valid && met
		} else {
			agreed = agreed && met
		}
	}

	switch {
	case !valid:
		for i := range results {
			results[i].Decides = results[i].Decides && results[i].Quorum()
		}
		return results, Invalid
	case !agreed:
		return results, Rejected
	}

	return results, Passed
}

// compareWithArt278 says whether the totals also satisfy art. 278, because a poll that passes by its own rule can still
// fall short of the law. It returns nil if r is that article. The clause that adds silent owners to the majority is
// ignored: its validity for art. 278 is doubtful.
func (r ConsentRule) compareWithArt278(t Totals) *Art278 {
	if r.Art278 {
		return nil
	}

	if t.Counting != ByOwner {
		return &Art278{
			Text: fmt.Sprintf("本次按%s计票，无专有部分面积，无法判断是否满足《民法典》第二百七十八条：该条须按业主人数和专有部分面积分别计算。",
				t.Counting.Label()),
		}
	}

	law := ConsentRule{Tests: art278Tests(AtLeast3of4), Silent: r.Silent}
	if law.Silent == SilentFollows {
		law.Silent = SilentAbsent
	}

	if _, outcome := law.evaluateTests(t); outcome == Passed {
		return &Art278{
			Known:     true,
			Satisfied: true,
			Text:      "本次表决的人数和面积同时满足《民法典》第二百七十八条对第六项至第八项事项的要求。",
		}
	}

	return &Art278{Known: true, Text: "本次表决的人数和面积不满足《民法典》第二百七十八条对第六项至第八项事项的要求。"}
}

// formatShare formats part of whole: 74.99%（5,249,999/7,000,000）.
func formatShare(m Measure, part, whole int64) string {
	if m == Area {
		return fmt.Sprintf("%s（%s/%s 平方米）", PercentFloor(part, whole), formatArea(part), formatArea(whole))
	}
	return fmt.Sprintf("%s（%s/%s）", PercentFloor(part, whole), Thousands(part), Thousands(whole))
}

// formatArea formats an area given in 0.01 m² as m²: 5,440.00.
func formatArea(area int64) string {
	return fmt.Sprintf("%s.%02d", Thousands(area/100), area%100)
}

// Thousands formats a count that is not negative, with a comma between groups of three digits: 1,260.
func Thousands(n int64) string {
	digits := strconv.FormatInt(n, 10)
	var b strings.Builder
	for i, d := range digits {
		if i > 0 && (len(digits)-i)%3 == 0 {
			b.WriteByte(',')
		}
		b.WriteRune(d)
	}
	return b.String()
}
