package flow

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Residents can act in a running case in two ways. The applicant can correct the application on request (补正), and
// anybody can object to a public notice while it is on display. This file handles both.

// How a display that takes objections ends.
const (
	Unopposed procedure.Answer = "unopposed"
	Opposed   procedure.Answer = "opposed"
)

// objectionStage names the stage to which objections to a line lead, or "" if it takes none.
func (l Line) objectionStage() string {
	if l.Show == nil {
		return ""
	}
	return l.Show.Objections
}

// indexAfterDisplay returns the index of the line to run after the display list[at]: its objection stage if result is
// Opposed, and otherwise the next line that is not that stage.
func indexAfterDisplay(list []Line, at int, result procedure.Answer) int {
	stage := lineIndex(list, list[at].objectionStage())
	switch {
	case result == Opposed:
		return stage
	case stage == at+1:
		return at + 2
	}
	return at + 1
}

func (d *Definition) objectionStages() (stages []string) {
	for _, l := range d.Lines() {
		if l.objectionStage() != "" {
			stages = append(stages, l.objectionStage())
		}
	}
	return stages
}

func (s *Stage) isCorrectedByResident() bool {
	return s.Corrects && slices.ContainsFunc(s.Answers, func(a Answer) bool { return a.Resident != "" })
}

// ResidentFields returns the fields that a resident fills in, and the computed ones that the resident may see.
func (d *Definition) ResidentFields() []Field {
	return slices.DeleteFunc(slices.Clone(d.Form), func(f Field) bool {
		return f.At != "" || d.SetOnReopening(f.Name) || d.IsOfHotline(f.Name) || f.ForStaff()
	})
}

// TakesReports reports whether residents file reports of problems (报事), and not applications.
func (d *Definition) TakesReports() bool { return d.Template == "report" }

// IsReadToCorrect reports whether the post that must correct a private field may read it for that purpose. That holds
// for the fields of an application. It does not for those of a report, or for one that the resident chooses whether to
// share, because the resident was promised that those who handle the case do not read them.
func (d *Definition) IsReadToCorrect(field string) bool {
	f := d.Field(field)
	return f != nil && f.At == "" && f.Shared == "" && !d.TakesReports()
}

// DescribeExecution returns what a resident reads while the case is carried out: the only phase, if it has no variable,
// or else a fixed sentence. A variable may be for staff only, and so may any phase of a definition that does not
// declare its meanings.
func (d *Definition) DescribeExecution() string {
	phases := slices.DeleteFunc(d.Lines(), func(l *Line) bool { return l.Phase == "" })
	if !d.DeclaresMeanings() || len(phases) != 1 || len(variablesIn(phases[0].Phase)) > 0 {
		return "已批准，正在执行。"
	}
	return procedure.FullStop(phases[0].Phase)
}

// IsInternal reports whether an answer stays within the office unless it is told: its stage is Internal, or it makes or
// settles a request, as for more time. For NoAnswer it reports whether that holds for every answer of the stage. A
// definition that does not declare its meanings keeps no request internal.
func (d *Definition) IsInternal(stage string, answer procedure.Answer) bool {
	s := d.Stage(stage)
	if s == nil {
		return false
	}
	isAboutCase := func(a Answer) bool { return !d.DeclaresMeanings() || (!a.Aside && !a.settlesRequest()) }
	if a := s.Answer(answer); a != nil {
		return s.Internal || !isAboutCase(*a)
	}
	return s.Internal || !slices.ContainsFunc(s.Answers, isAboutCase)
}

// DescribeRequest returns the title of a stage in brackets if the answer settles a request, and otherwise "". Without
// it, a resident would take a plain 同意 for the approval of the application.
func (d *Definition) DescribeRequest(stage string, answer procedure.Answer) string {
	s := d.Stage(stage)
	if s == nil || s.Answer(answer) == nil {
		return ""
	}
	return textIf(s.Answer(answer).settlesRequest(), "（"+s.Title+"）")
}

// RoutingFields returns the fields in d.Discreet and d.Concerned. They decide who may see the case, so a resident
// cannot correct them.
func (d *Definition) RoutingFields() []string { return append(namesIn(d.Discreet...), d.Concerned) }

// checkObjections checks that the objections to a notice reach a stage which cannot be left without replying to them.
func (c *checker) checkObjections(list []Line, l Line, in listContext) {
	if l.objectionStage() == "" {
		return
	}
	at := lineIndex(list, l.objectionStage())
	switch {
	case l.Show.For == nil || l.Show.For.Unit == calendar.Hour:
		c.addFlaw("objections", "仅设有公示期的公告可受理异议，且公示期不得按小时计算")
	case in.parallel:
		c.addFlaw("objections", "同时办理分支内的公示无法受理异议，请将其移出分支")
	case at < 0 || list[at].Ask == nil:
		c.addFlaw("objections", "请选择异议核查环节，该环节须与公示位于同一层级")
	case len(list[at].When) > 0 || list[at].Ask.Silence != "" || len(list[at].Ask.Back) > 0:
		c.addFlaw("objections", "%s须逐条答复异议，不得设置条件、退回或到期自动流转",
			c.d.displayName(list[at].Name))
	case list[at].Ask.isCorrectedByResident() ||
		(list[at].Ask.Sign != procedure.Single && list[at].Ask.Sign != procedure.Any):
		c.addFlaw("objections", "%s负责核查异议，须由单个岗位办理，不得会签或由申请人本人办理",
			c.d.displayName(list[at].Name))
	}
}

// checkResidentAnswer checks an answer that the resident reads or gives, or that asks the resident for a correction.
func (c *checker) checkResidentAnswer(list []Line, i int, a Answer) {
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
	case a.Resident != "" && len(c.d.fieldsAskedAt(l.Name)) > 0:
		c.addFlaw("answer.resident", "「%s」：居民仅可修改本人的申请表，本环节不得另设字段", a.Label)
	case leadsToOtherStage && to.Ask.isCorrectedByResident() && !tellsWhy:
		c.addFlaw("answer.resident", "「%s」将交由居民补正，须设为填写意见并告知居民", a.Label)
	}
}

// exploreDisplay extends the path t by the display l, once Unopposed and once Opposed, and calls after with each path.
func (e *explorer) exploreDisplay(l Line, t trail, after func(trail, Result)) {
	for n, result := range []procedure.Answer{Unopposed, Opposed} {
		r := Result{Answer: result}
		after(t.followedBy(trail{
			state:     t.state,
			steps:     []Step{{Line: l.Name, Result: r}},
			marks:     []string{answerMark(l, n, string(result))},
			takesTime: true,
		}), r)
	}
}

// describeObjections returns the clause on objections that follows the description of a display.
func (d *Definition) describeObjections(l Line) string {
	if l.Show.Hearing != nil {
		return d.describeHearing(l.Show.Hearing)
	}
	if l.objectionStage() == "" {
		return ""
	}
	if s := d.Stage(l.objectionStage()); s != nil {
		return "；有异议的，期满后交「" + s.Title + "」"
	}
	return "；受理异议"
}
