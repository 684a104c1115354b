package ballot

import "gongzhi/rules"

// This file says how a vote stands. Every page, list and paper takes that from Poll.Outcome.

// OutcomeCode is how a vote stands.
type OutcomeCode string

// The outcomes. The last four are final.
const (
	OutcomePreparing   OutcomeCode = "preparing"
	OutcomeVoting      OutcomeCode = "voting"
	OutcomeCounting    OutcomeCode = "counting"    // voting is over, and the witness has not answered
	OutcomeProvisional OutcomeCode = "provisional" // the count is published, and can be objected to
	OutcomeDisputed    OutcomeCode = "disputed"    // the count is published, and the street has to rule on it
	OutcomePassed      OutcomeCode = "passed"
	OutcomeRejected    OutcomeCode = "rejected"
	OutcomeInvalid     OutcomeCode = "invalid" // too few took part
	OutcomeVoid        OutcomeCode = "void"
)

// PollOutcome is how a vote stands, as a code and in words. It has no figure, and everybody may read it.
type PollOutcome struct {
	Code  OutcomeCode `json:"code" enum:"preparing,voting,counting,provisional,disputed,passed,rejected,invalid,void" doc:"how the vote stands. counting: voting is over, and the witness has not answered; provisional: the count is published; disputed: the street has yet to rule on it; invalid: too few took part. passed, rejected, invalid and void are final"`
	Label string      `json:"label" doc:"the same in Chinese: 正在计票, 待街道决定, 通过, 不成立"`
	Text  string      `json:"text" doc:"the same as a Chinese sentence"`
}

// verdictOutcomes has the outcome of each verdict once it is final. Its Text is only the verdict's part of a sentence.
var verdictOutcomes = map[rules.Outcome]PollOutcome{
	rules.Passed:   {Code: OutcomePassed, Label: "通过", Text: "通过"},
	rules.Rejected: {Code: OutcomeRejected, Label: "未通过", Text: "未通过"},
	rules.Invalid:  {Code: OutcomeInvalid, Label: "不成立", Text: "不成立（参与未达规定比例）"},
}

// Outcome returns how the vote stands. The review matters only in the state Counted.
func (p Poll) Outcome(review Review) PollOutcome {
	switch {
	case p.State == Preparing:
		return PollOutcome{Code: OutcomePreparing, Label: "准备中", Text: "表决尚未开始。"}
	case p.State == Open:
		return PollOutcome{Code: OutcomeVoting, Label: "表决中", Text: "正在表决。"}
	case p.IsCountVoid():
		return PollOutcome{Code: OutcomeVoid, Label: "表决无效", Text: "本次表决已作废，无表决结果。"}
	case p.State == Void:
		return PollOutcome{Code: OutcomeVoid, Label: "已作废", Text: "本次表决已作废，无表决结果。"}
	case !p.isCountPublic(review):
		return PollOutcome{Code: OutcomeCounting, Label: "正在计票", Text: "表决已结束，正在计票。"}
	}

	verdict := verdictOutcomes[p.Result.Verdict.Outcome]
	switch {
	case p.State == Final:
		verdict.Text = "表决结果为" + verdict.Text + "，已确定。"
		return verdict
	case len(review.Upheld) > 0:
		text := "初步统计结果为" + verdict.Text + "，因有异议，是否有效待街道决定。"
		return PollOutcome{Code: OutcomeDisputed, Label: "待街道决定", Text: text}
	}
	text := "初步统计结果为" + verdict.Text + "，最终结果尚未确定。"
	return PollOutcome{Code: OutcomeProvisional, Label: "初步统计结果：" + verdict.Label, Text: text}
}

// HasEndedAs reports whether the vote has this outcome, which must be a final one.
func (p Poll) HasEndedAs(final OutcomeCode) bool { return p.Outcome(Review{}).Code == final }

// isCountPublic reports whether there is a count, and the witness has answered it.
func (p Poll) isCountPublic(review Review) bool {
	return p.Result != nil && (p.State == Final || review.IsConfirmed || review.isDisputedByWitness())
}

// AsPublished returns the poll as the public knows it: without a count that the witness has not answered.
func (p Poll) AsPublished(review Review) Poll {
	if p.isCountPublic(review) {
		return p
	}

	p.Result = nil
	if p.State == Counted {
		p.State = Closed
	}
	return p
}

// Conclusion returns what a count says in one word, such as 通过, with the remark of Qualify.
func (o PollOutcome) Conclusion(r Result) string {
	return o.Qualify(verdictOutcomes[r.Verdict.Outcome].Label)
}

// Qualify returns a line that states what the count says, such as its Headline, with a remark unless that is final. A
// void count says nothing, so its line is replaced.
func (o PollOutcome) Qualify(line string) string {
	if o.Code == OutcomeVoid {
		return o.Label
	}
	return line + map[OutcomeCode]string{
		OutcomeCounting:    "（待监票）",
		OutcomeProvisional: "（初步统计结果）",
		OutcomeDisputed:    "（有异议，待街道决定）",
	}[o.Code]
}
