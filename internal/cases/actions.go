package cases

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// Action is an ActionView with the error behind its WhyNot.
type Action struct {
	ActionView
	refusal *procedure.Error // nil when allowed
	// defaultOpinion is recorded if the user writes none.
	defaultOpinion string
}

// withRefusal returns the action marked as refused by err. The first refusal wins, and a nil err refuses nothing.
func (o Action) withRefusal(err *procedure.Error) Action {
	if o.refusal == nil && err != nil {
		o.refusal, o.WhyNot = err, err.Message
	}
	o.Allowed = o.refusal == nil
	return o
}

// authorize returns the action, marked as refused if the user may not perform it or it would have no effect. It applies the
// workflow's permission rules, and those that only the server checks.
func (m Loaded) authorize(o Action, by procedure.Actor) Action {
	c := procedure.Command{Action: o.Action, Task: o.Task, Answer: o.Answer, Actor: by}
	c.Actor = m.chooseActor(c)
	if (o.Action == procedure.ActUrge || o.Action == procedure.ActCopy) && m.who.ReadsOnly() { // all other actions need a task or a role
		o = o.withRefusal(procedure.Errorf(procedure.Forbidden, "post.read_only", "您的岗位只查阅，不办理。"))
	}
	return o.withRefusal(m.checkSystemAction(c)).withRefusal(m.snapshot.May(c)).withRefusal(m.requirePost(c)).withRefusal(m.checkServerRules(c)).withRefusal(m.snapshot.CheckUseful(c))
}

func actionViews(actions []Action) []ActionView {
	out := make([]ActionView, 0, len(actions))
	for _, o := range actions {
		out = append(out, o.ActionView)
	}
	return out
}

// allActions returns the actions on each open task, then those still allowed on the user's past answers, then those on the case.
func (m Loaded) allActions() []Action {
	m = m.withSnapshot()
	var actions []Action
	for _, t := range m.Tasks {
		if t.Unfinished() {
			actions = append(actions, m.TaskActions(t)...)
			continue
		}
		for _, o := range []Action{m.takeBackAction(t), m.removeSignerAction(t)} { // what can still be done about an answer
			if t.State == record.TaskDone && o.Allowed {
				actions = append(actions, o)
			}
		}
	}
	return append(actions, m.CaseActions()...)
}

// openTasksKey returns the ids of the open tasks as one string, which changes when the case moves on.
func (m Loaded) openTasksKey() string {
	var open []string
	for _, t := range m.Tasks {
		if t.Unfinished() {
			open = append(open, t.ID)
		}
	}
	return strings.Join(open, " ")
}

func (m Loaded) holdsTask(t record.Task) bool {
	_, ok := m.who.ActorFor(t.Holder, m.Case.Kind)
	return ok
}

// actorForTask returns the actor as which the user acts on a task: in the holder's post if possible, otherwise in the active one.
func (m Loaded) actorForTask(t record.Task) procedure.Actor {
	if a, ok := m.who.ActorFor(t.Holder, m.Case.Kind); ok {
		return a
	}
	return m.who.Actor()
}

// answerActions returns an action for each answer of a task. The first allowed one that moves the case forward is marked Main.
func (m Loaded) answerActions(t record.Task) (actions []Action) {
	main := false
	for _, option := range t.Answers() {
		o := m.answerAction(t, option)
		if o.Allowed && !o.Replaced && !main && option.Effect == procedure.Forward && !option.Danger {
			o.Main, main = true, true
		}
		actions = append(actions, o)
	}
	return actions
}

// TaskActions returns the actions on one task, its answers first.
func (m Loaded) TaskActions(t record.Task) []Action {
	m = m.withSnapshot()
	transferred, shared := m.privateFieldNotes(t)
	return append(m.answerActions(t), m.reassignAction(t, procedure.ActTransfer, transferred), m.reassignAction(t, procedure.ActDelegate, shared),
		m.reassignAction(t, procedure.ActAddBefore, shared), m.reassignAction(t, procedure.ActAddAfter, shared),
		m.removeSignerAction(t), m.takeBackAction(t), m.urgeAction(t), m.markReadAction(t), m.escalateAction(t), m.extendAction(t), m.sendBackAction(t))
}

// removeOperatorActions deletes, in place, the actions reserved to operators and returns the rest. For an operator it deletes none.
func removeOperatorActions(actions []Action, who *access.Principal) []Action {
	if who.Has(procedure.Operator) {
		return actions
	}
	return slices.DeleteFunc(actions, func(o Action) bool {
		return slices.Contains([]procedure.Action{procedure.ActEscalate, procedure.ActExtend, procedure.ActSendBack,
			procedure.ActSuspend, procedure.ActContinue, procedure.ActRepublish}, o.Action)
	})
}

// answerAction returns the action that gives one answer to a task. The action is marked as refused if it is forbidden or blocked.
func (m Loaded) answerAction(t record.Task, option procedure.Option) Action {
	m = m.withSnapshot()
	stage, _ := m.proc.Stage(t.Stage)
	declared, _ := stage.Option(option.Answer)
	if declared.SkipsForm { // the task may have opened before its stage had fields
		option.SkipsForm = true
	}
	o := Action{ActionView: ActionView{
		Action: procedure.ActAnswer, Task: t.ID, Answer: option.Answer, Label: option.Label, Danger: option.Danger, Replaced: declared.Replaced,
		Needs: Needs{Opinion: option.Opinion, Told: option.Told, Attachment: option.Attachment, Target: option.To != nil, To: option.To, Disputed: m.requestsCorrection(t, option),
			Form: m.takesForm(t) && option.TakesForm(), Revises: option.Revises, Join: option.Joins}, Next: m.describeNextStep(option, t),
	}}
	if option.Opens != nil {
		o.Needs.Opens = option.Opens.Kind
	}
	o = m.authorize(o, m.actorForTask(t))
	o.Many = stage.Many && option.IsPlainForward() && isDecidingTask(t)
	if o.Allowed {
		o.Needs.EarliestDay = m.earliestDay(t, option)
	}
	if lacks, ok := m.blockers[t.ID][option.Answer]; ok && o.refusal == nil {
		o.First, o.defaultOpinion = lacks.First, lacks.Says
		o = m.withBlocker(o, lacks)
		if o.defaultOpinion != "" {
			o.Next, o.Needs.Opinion = o.Next+"记入经过："+o.defaultOpinion, false // the reason is not typed twice
		}
	}
	if option.Effect == procedure.Back {
		o.Needs.ReturnTo = m.returnTargets(t)
	}
	return o
}

// describeNextStep returns the sentence that says who acts after an answer, and within what period.
func (m Loaded) describeNextStep(option procedure.Option, t record.Task) string {
	switch {
	case option.Effect == procedure.Back:
		return "下一步：回到所选环节。「重走」则其后各环节重新办理，「直达」则办完直接回到您这里；其间改了申请表的，中间的环节可能要重新办理。"
	case !isDecidingTask(t):
		return "下一步：交回原办理人决定。"
	case t.Sign == procedure.ByQuorum:
		stage, _ := m.proc.Stage(t.Stage)
		return "下一步：记下您这一票。" + cmp.Or(stage.Quorum, &procedure.Quorum{}).String() + "才通过，结果一确定就往下办。"
	case option.After != "":
		return "下一步：" + option.After + "。"
	case option.Effect == procedure.Stop && len(option.Then) == 0:
		return "这样答复以后，这件事到此为止，不再往下办。"
	}
	when := ""
	switch {
	case t.Sign == procedure.All && option.Answer != procedure.Object:
		when = "各家都同意后，"
	case t.Sign == procedure.Collect:
		when = "各家意见收齐或到期后，"
	}
	var who []string
	within := ""
	for _, name := range option.Then {
		stage, ok := m.proc.Stage(name)
		if !ok {
			continue
		}
		if stage.Seat.Where == procedure.AtTarget && m.proc.Definition != "" { // its post may be one that an answer names
			who = append(who, stage.Title)
		} else {
			who = append(who, stage.Title+"（"+m.seatRole(stage.Seat).Title()+"）")
		}
		if within == "" && stage.Within != nil {
			within = m.describePeriod(*stage.Within)
		}
	}
	again := ""
	if stage, _ := m.proc.Stage(t.Stage); m.proc.Definition != "" && slices.Contains(stage.Writes, procedure.Application) {
		again = "改了金额或者前面的环节用到的栏目，则从用到它的环节起重新办理。"
	}
	if option.Last {
		return "下一步：办件办结。" + again
	}
	if len(who) == 0 {
		return "下一步：" + when + "转入后续环节。" + again
	}
	return "下一步：" + when + strings.Join(who, "、") + within + "。" + again
}

// seatRole returns a seat's role in this case. If several roles may file, the initiator's seat has the role that filed the case.
func (m Loaded) seatRole(seat procedure.Seat) procedure.Role {
	if by := m.Case.InitiatorRole; seat.Where == procedure.AtInitiator && seat.Role == m.proc.Initiator && slices.Contains(m.proc.Also, by) {
		return by
	}
	return seat.Role
}

// describePeriod formats a span as a clause such as «，5 个工作日内», or returns "" if the procedure has no period for it.
func (m Loaded) describePeriod(span procedure.Span) string {
	period, known := m.proc.Period(span)
	if !known {
		return ""
	}
	return "，" + period.String() + "内"
}

// returnTargets returns the earlier stages to which the case can be sent back from a task.
func (m Loaded) returnTargets(t record.Task) []StageRef {
	var refs []StageRef
	i := slices.IndexFunc(m.snapshot.Tasks, func(o procedure.TaskSnapshot) bool { return o.Task == t.ID })
	for _, name := range m.snapshot.Tasks[i].Back {
		title := name
		if n := slices.IndexFunc(m.stages, func(s record.Stage) bool { return s.Stage == name }); n >= 0 {
			title = m.stages[n].Title
		}
		refs = append(refs, StageRef{Stage: name, Title: title})
	}
	return refs
}

// FindAction returns the entry of actions with the given action and, for ActAnswer, the given answer, or the refusal answer.unknown.
func FindAction(actions []Action, action procedure.Action, answer procedure.Answer) (Action, error) {
	i := slices.IndexFunc(actions, func(o Action) bool {
		return o.Action == action && (action != procedure.ActAnswer || o.Answer == answer)
	})
	if i < 0 {
		return Action{}, procedure.Invalidf("answer.unknown", "这件待办没有这个选项。")
	}
	return actions[i], nil
}
