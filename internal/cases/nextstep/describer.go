// Package nextstep words the hint of an answer to a task: who acts after it, and within what period. It reads that from
// the procedure's graph.
//
// Begin with [Describer.Describe].
package nextstep

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Describer words the next steps of one case.
type Describer struct {
	Proc      procedure.Procedure
	Case      record.Case
	Tasks     []record.Task
	Deadlines []record.Deadline
	Now       time.Time
	// Branches may be nil. Hints then name every branch.
	Branches *Branches
}

// Describe returns the sentence that says who acts after an answer, and within what period.
func (d Describer) Describe(option procedure.Option, task record.Task) string {
	switch {
	case option.Effect == procedure.Back:
		return "下一步：退回所选环节。选择「逐级重审」，其后各环节重新办理；选择「直达本环节」，补办后直接返回本环节。其间修改申请表的，中间环节可能需重新办理。"
	case !task.IsDeciding():
		return "下一步：交回原办理人决定。"
	case task.Sign == procedure.ByQuorum:
		stage, _ := d.Proc.Stage(task.Stage)
		return "下一步：记录您的表决意见。" + cmp.Or(stage.Quorum, &procedure.Quorum{}).String() +
			"方可通过，结果确定后即继续流转。"
	case option.After != "":
		return "下一步：" + option.After + "。"
	case option.Effect == procedure.Stop && len(option.Then) == 0:
		return "提交该答复后，本办件结束，不再流转。"
	}

	when := ""
	switch {
	case task.Sign == procedure.All && option.Answer != procedure.Object:
		when = "各单位均同意后，"
	case task.Sign == procedure.Collect:
		when = "各单位意见收齐或到期后，"
	}

	declared := d.Proc.Graph
	d.Proc.Graph = d.graphAfter(option, task)
	var who, periods []string
	for _, next := range option.Then {
		stage, ok := d.Proc.Stage(next)
		step := d.Proc.Graph.StepOfStage(next)
		isRuledOut := declared.StepOfStage(next) != nil && step == nil
		if !ok || isRuledOut {
			continue
		}

		name := stage.Title
		if step != nil && step.TitleIn != nil {
			name = step.Title
		}
		// otherwise its post may be one that an answer names
		if stage.Seat.Where != procedure.AtTarget || d.Proc.Definition == "" {
			name += "（" + d.describeHolder(stage) + "）"
		}
		who, periods = append(who, name), append(periods, d.describePeriod(stage))
	}

	remarks := ""
	stage, _ := d.Proc.Stage(task.Stage)
	if d.Proc.Definition != "" && slices.Contains(stage.Writes, procedure.Application) {
		remarks = "如修改金额或前序环节使用的字段，将从相关环节起重新办理。"
	}

	if option.Last {
		return "下一步：办结。" + remarks
	}
	usually := ""
	referrals := d.listReferrals(task, declared)

	isReferral := func(stage string) bool { return slices.Contains(referrals, stage) }
	if d.hasDetour(task) && !slices.ContainsFunc(option.Then, isReferral) {
		usually = "通常为"
		remarks += d.describeDetours(option, task)
	}

	if len(who) == 0 {
		steps := d.Proc.Graph.Following(task.Stage, option.Answer)
		steps = slices.DeleteFunc(steps, func(step procedure.GraphStep) bool { return isReferral(step.ID) })
		when = cmp.Or(when, d.describeRemaining(task, steps))
		return d.describeFollowing(when, usually, steps) + remarks
	}

	return "下一步：" + when + usually + joinWithPeriods(who, periods) + "。" + remarks
}

// describeDetours returns a sentence on where else the case's facts may lead after an answer, or "". It is for an
// answer without a form: the check of a form says what its values lead to.
func (d Describer) describeDetours(option procedure.Option, t record.Task) string {
	from := d.Proc.Graph.StepOfStage(t.Stage)
	goesOn := slices.ContainsFunc(d.Proc.Graph.Edges, func(e procedure.GraphEdge) bool {
		return e.From == from.ID && e.Label == "" && slices.Contains(e.Answers, option.Answer)
	})
	stage, _ := d.Proc.Stage(t.Stage)
	if !goesOn || (stage.EditsForm && option.TakesForm()) {
		return ""
	}

	var ways []string
	for _, e := range d.Proc.Graph.Edges {
		if !isDetour(e, from) {
			continue
		}
		switch to := d.Proc.Graph.Step(e.To); {
		case to.Kind == procedure.StepEnd:
			ways = append(ways, "办件结束（"+to.Title+"）")
		case e.Label != "":
			ways = append(ways, to.Title+"（"+e.Label+"）")
		default:
			ways = append(ways, to.Title)
		}
	}
	return "也可能为" + strings.Join(ways, "，或") + "。"
}

// describeHolder names who will answer a stage.
func (d Describer) describeHolder(stage procedure.Stage) string {
	post := cmp.Or(stage.Seat.Leader.Title(),
		d.SeatRole(d.Proc.SeatOf(stage, d.Case.InitiatorRole)).Title())
	if slices.ContainsFunc(stage.Options, func(o procedure.Option) bool { return o.Applicant }) {
		return "申请人，可由" + post + "代办"
	}
	return post
}

// listReferrals returns the conditional stages of g that an answer to t reaches only if its precondition
// (Option.Requires) holds. An example is the ruling that follows an upheld objection.
func (d Describer) listReferrals(t record.Task, g *procedure.Graph) (names []string) {
	stage, _ := d.Proc.Stage(t.Stage)
	for _, option := range stage.Options {
		if option.Requires == "" || len(option.Then) != 1 {
			continue
		}
		step := g.StepOfStage(option.Then[0])
		if step != nil && step.When != "" && step.Applies == nil {
			names = append(names, step.ID)
		}
	}
	return names
}

// describeRemaining returns a clause on what else must end before the case reaches steps, which follow t, or "" if
// nothing must. If steps begin with the regular end of the case, it mentions the waits that run in parallel to t and
// the other open tasks. Before any other step it returns describeTasksBeside.
func (d Describer) describeRemaining(t record.Task, steps []procedure.GraphStep) string {
	if len(steps) == 0 || steps[0].Exception {
		return ""
	}
	if steps[0].Kind != procedure.StepEnd {
		return d.describeTasksBeside(t, steps[0])
	}

	var remaining []string
	own := d.Proc.Graph.StepOfStage(t.Stage)
	for _, step := range d.Proc.Graph.Steps {
		if own.Group != "" && step.Group == own.Group && step.Kind == procedure.StepWait {
			remaining = append(remaining, "「"+step.Title+"」结束")
		}
	}

	isAwaited := func(o record.Task) bool {
		endsWithOwn := o.ID == t.ID || o.Parent == t.ID ||
			(t.Sign == procedure.Any && o.Stage == t.Stage && o.Set == t.Set)
		return o.Unfinished() && !o.Optional && !endsWithOwn && o.Stage != procedure.ConfirmationStage
	}
	if slices.ContainsFunc(d.Tasks, isAwaited) {
		remaining = append(remaining, "其他待办全部完成")
	}

	if len(remaining) == 0 {
		return ""
	}
	return "待" + strings.Join(remaining, "、") + "后，"
}

// describeTasksBeside returns a clause on the open tasks beside t for which the step next waits too, or ""
// if there are none.
func (d Describer) describeTasksBeside(t record.Task, next procedure.GraphStep) string {
	own := d.Proc.Graph.StepOfStage(t.Stage)
	if own.Group == "" || own.Group == next.Group {
		return ""
	}

	var titles []string
	for _, o := range d.Tasks {
		step := d.Proc.Graph.StepOfStage(o.Stage)
		isBeside := step != nil && step.ID != own.ID && step.Group == own.Group
		if isBeside && o.Unfinished() && !o.Optional {
			titles = record.AppendOnce(titles, "「"+o.Title+"」")
		}
	}

	if len(titles) == 0 {
		return ""
	}
	return "待" + strings.Join(titles, "") + "办理完成后，"
}

// joinWithPeriods lists steps with the clauses on their periods. A period that all of them have is named once.
func joinWithPeriods(steps, periods []string) string {
	if len(slices.Compact(slices.Clone(periods))) == 1 {
		return strings.Join(steps, "、") + periods[0]
	}
	clauses := make([]string, len(steps))
	for i := range steps {
		clauses[i] = steps[i] + periods[i]
	}
	return strings.Join(clauses, "；")
}

// SeatRole returns a seat's role in this case. If several roles may file, the initiator's seat has the role
// that filed the case.
func (d Describer) SeatRole(seat procedure.Seat) procedure.Role {
	if seat.Where == procedure.AtFiler && d.Case.Filer().IsStaff() {
		return d.Case.InitiatorRole
	}
	by := d.Case.InitiatorRole
	if seat.Where == procedure.AtInitiator && seat.Role == d.Proc.Initiator &&
		slices.Contains(d.Proc.Also, by) {
		return by
	}
	return seat.Role
}

// describePeriod returns a clause on the time that a stage would have, such as «，5 个工作日内», or "" if that is not
// known. A stage on a clock that has already started has only what is left of it.
func (d Describer) describePeriod(stage procedure.Stage) string {
	if stage.Within == nil {
		return ""
	}

	period, known := d.Proc.Period(*stage.Within)
	i := slices.IndexFunc(d.Deadlines, func(own record.Deadline) bool { return own.Clock == stage.Clock })
	switch {
	case !known:
		return ""
	case i < 0:
		return "，" + period.String() + "内"
	case d.Deadlines[i].State == "running":
		return "，该环节的期限仍为" + d.Deadlines[i].Deadline.Day.Seen(d.Now)
	case d.Deadlines[i].State == "paused":
		return "，按暂停前的期限继续计时"
	}

	return ""
}

// describeFollowing returns the sentence on the steps of the graph that follow an answer. when is a clause that says
// what must happen first. usually goes before the first step if the case may take another way.
func (d Describer) describeFollowing(when, usually string, steps []procedure.GraphStep) string {
	const named = 3
	if len(steps) == 0 {
		return "记入办理记录，办件的其他环节照常办理。"
	}

	onlyWaits := len(steps) == 2 &&
		steps[0].Kind == procedure.StepWait &&
		steps[1].Kind == procedure.StepEnd &&
		!steps[1].Exception
	if onlyWaits && d.Proc.ExecutionName != "" {
		return "下一步：" + when + usually + "无需再审批，" + steps[0].Title + "后自动办结。"
	}

	var text strings.Builder
	if certain := slices.IndexFunc(steps, d.cannotBeSkipped); certain > 1 {
		text.WriteString("视情况先经过" + steps[0].Title + "等环节，随后为")
		steps = steps[certain:]
	} else {
		text.WriteString(usually)
	}

	for i, step := range steps[:min(named, len(steps))] {
		if i > 0 {
			text.WriteString(d.conjunction(steps[i-1], step))
		}
		switch {
		case step.Kind == procedure.StepEnd && !slices.Contains(step.States, procedure.Completed):
			text.WriteString("办件结束（" + step.Title + "）")
		case step.When != "" && d.Proc.Definition == "": // a definition's conditions are worded for its designer
			text.WriteString(step.Title + "（" + step.When + "）")
		case step.When != "" && len(steps) > 1:
			text.WriteString(step.Title + "（视情况）")
		case step.Kind == procedure.StepTask && step.Who != "":
			text.WriteString(step.Title + "（" + step.Who + "）")
		default:
			text.WriteString(step.Title)
		}
	}

	if len(steps) > named {
		text.WriteString("等")
	}
	return "下一步：" + when + text.String() + "。"
}

// cannotBeSkipped reports whether every case that comes to a step takes it.
func (d Describer) cannotBeSkipped(step procedure.GraphStep) bool {
	passes := func(e procedure.GraphEdge) bool { return e.From == step.ID && e.Passes }
	return step.Group != "" || (step.When == "" && !slices.ContainsFunc(d.Proc.Graph.Edges, passes))
}

// conjunction returns the words between two steps of Graph.Following, which run side by side, in turn, or
// exclude each other.
func (d Describer) conjunction(first, second procedure.GraphStep) string {
	follows := slices.ContainsFunc(d.Proc.Graph.Edges, func(e procedure.GraphEdge) bool {
		return e.From == first.ID && e.To == second.ID
	})
	switch {
	case first.Group != "" && first.Group == second.Group:
		return "、"
	case (first.When != "" && (follows || second.When == "")) || first.Kind == procedure.StepWait:
		return "，随后为"
	}
	return "，或"
}

// hasDetour reports whether the facts of a case may lead from a task to another step, whatever its answer.
func (d Describer) hasDetour(t record.Task) bool {
	from := d.Proc.Graph.StepOfStage(t.Stage)
	return from != nil && slices.ContainsFunc(d.Proc.Graph.Edges, func(e procedure.GraphEdge) bool {
		return isDetour(e, from)
	})
}

func isDetour(e procedure.GraphEdge, from *procedure.GraphStep) bool {
	return e.From == from.ID && e.AnyAnswer && len(e.Answers) == 0
}

// NameConsequence returns the label of an answer with the step that follows it, if the label is a bare verdict such as
// 同意 and only one step can follow. Otherwise it returns "".
func (d Describer) NameConsequence(option procedure.Option, t record.Task) string {
	const longestVerdict = 4
	decidesAlone := t.IsDeciding() && (t.Sign == procedure.Single || t.Sign == procedure.Any)
	steps := d.Proc.Graph.Following(t.Stage, option.Answer)
	switch {
	case !decidesAlone, utf8.RuneCountInString(option.Label) > longestVerdict, option.To != nil, len(steps) != 1,
		d.hasDetour(t):
		return ""
	case d.describeRemaining(t, steps) != "":
		return ""
	case steps[0].Kind == procedure.StepEnd:
		return option.Label + "，结束办件"
	}
	return option.Label + "，转入" + steps[0].Title
}
