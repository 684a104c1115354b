package checker

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

func isCorrectedByResident(s *flow.Stage) bool {
	return s.Corrects && slices.ContainsFunc(s.Answers, func(a flow.Answer) bool { return a.Resident != "" })
}

// checkObjections checks that the objections to a notice reach a stage which cannot be left without replying to them.
func (c *checker) checkObjections(list []flow.Line, l flow.Line, in listContext) {
	if l.ObjectionStage() == "" {
		return
	}
	at := flow.LineIndex(list, l.ObjectionStage())
	switch {
	case l.Show.For == nil || l.Show.For.Unit == calendar.Hour:
		c.addFlaw("objections", "仅设有公示期的公告可受理异议，且公示期不得按小时计算")
	case in.parallel:
		c.addFlaw("objections", "同时办理分支内的公示无法受理异议，请将其移出分支")
	case at < 0 || list[at].Ask == nil:
		c.addFlaw("objections", "请选择异议核查环节，该环节须与公示位于同一层级")
	case len(list[at].When) > 0 || list[at].Ask.Silence != "" || len(list[at].Ask.Back) > 0:
		c.addFlaw("objections", "%s须逐条答复异议，不得设置条件、退回或到期自动流转",
			c.d.DisplayName(list[at].Name))
	case isCorrectedByResident(list[at].Ask) ||
		(list[at].Ask.Sign != procedure.Single && list[at].Ask.Sign != procedure.Any):
		c.addFlaw("objections", "%s负责核查异议，须由单个岗位办理，不得会签或由申请人本人办理",
			c.d.DisplayName(list[at].Name))
	}
}

// checkResidentAnswer checks an answer that the resident reads or gives, or that asks the resident for a correction.
func (c *checker) checkResidentAnswer(list []flow.Line, i int, a flow.Answer) {
	l, to := list[i], c.d.Line(a.Then)
	if a.Then == "" && i+1 < len(list) {
		to = &list[i+1]
	}

	leadsToOtherStage := to != nil && to.Name != l.Name && len(to.When) == 0 && to.Ask != nil
	tellsWhy := a.Told && a.Opinion
	switch {
	case (a.Told || a.Resident != "") && !c.d.Public:
		c.addFlaw("answer.resident", "「%s」：仅居民提交的事项可告知居民或由居民答复", a.Label)
	case a.Resident != "" && (a.Names != nil || a.Attachment || l.Ask.Sign != procedure.Single):
		c.addFlaw("answer.resident", "「%s」：居民作出的答复不得派单、会签或要求附件；如需补充材料，请使用申请表的材料字段",
			a.Label)
	case a.Resident != "" && len(c.d.FieldsAskedAt(l.Name)) > 0:
		c.addFlaw("answer.resident", "「%s」：居民仅可修改本人的申请表，本环节不得另设字段", a.Label)
	case leadsToOtherStage && isCorrectedByResident(to.Ask) && !tellsWhy:
		c.addFlaw("answer.resident", "「%s」将交由居民补正，须设为填写意见并告知居民", a.Label)
	}
}

// exploreDisplay extends the path t by the display l, once Unopposed and once Opposed, and calls after with each path.
func (e *explorer) exploreDisplay(l flow.Line, t trail, after func(trail, flow.Result)) {
	for n, result := range []procedure.Answer{flow.Unopposed, flow.Opposed} {
		r := flow.Result{Answer: result}
		after(t.followedBy(trail{
			state:     t.state,
			steps:     []flow.Step{{Line: l.Name, Result: r}},
			marks:     []string{answerMark(l, n, string(result))},
			takesTime: true,
		}), r)
	}
}
