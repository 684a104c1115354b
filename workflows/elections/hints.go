package elections

import (
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
)

// A task tells the official what will happen after an answer. By default this hint comes from the flowchart, and names
// every step that may follow. This file has more exact hints for when the workflow already knows the next step.

// followedBy sets the hint for the stage's first answer, this time only. With an empty text the flowchart gives the
// hint.
func followedBy(text string) caserun.Option {
	return caserun.Edited(func(s procedure.Stage) procedure.Stage {
		s.Options[0].After = text
		return s
	})
}

// describeAfterCount says what follows once the witness has confirmed a count.
func describeAfterCount(j count.Judged) string {
	switch {
	case j.Next == rules.NextAnew:
		return "公布结果，另定日期重新投票"
	case j.Next == rules.NextRevote || j.Next == rules.NextSecond:
		return "公布结果，选举委员会确定再次投票的日期"
	case j.State != rules.ElectionValid || (j.Recall && j.Filled == 0):
		return "公布结果"
	case j.Unvetted > 0:
		return "公布结果，街道审查经另选当选的人员后备案"
	}
	return "公布结果，街道备案"
}

// describeAfterVetting says what follows the vetting if the nominees are too few for a pre-selection,
// and else returns "".
func (c electionCase) describeAfterVetting() string {
	if c.facts.Crowded || c.facts.Has(election.NomineesByTask) {
		return ""
	}
	return "选举委员会公布正式候选人；合格人数不足的，先补足"
}

// describeAfterReply says what follows the street's consent to a Party election.
func (c partyCase) describeAfterReply() string {
	if c.facts.Listed {
		return "对已提出的人选进行联审，再由街道批准候选人"
	}
	return "书记组织推荐，提出人选"
}

// describeAfterRecommending says what follows a list of Party candidates.
func (c partyCase) describeAfterRecommending() string {
	if c.facts.IsVettedOnPaper() {
		return "街道组织线下联审后批准候选人"
	}
	return "各部门联审后，由街道批准候选人"
}

// describeAfterRecheck says what follows the second entry of a Party count if the secretary is known and nothing is in
// doubt, and else returns "".
func (c partyCase) describeAfterRecheck() string {
	if c.facts.Led && c.facts.Confirm == 0 && !c.facts.Tied {
		return "街道批准书记、副书记"
	}
	return ""
}
