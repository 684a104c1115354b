package cases

import (
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file works out the actions that the page of a case offers to a user, such as answering a task or withdrawing
// the case. An action that the user may not perform is listed too, with the reason.

// Action is an ActionView with the error behind its WhyNot.
type Action struct {
	ActionView
	refusal *procedure.Error // nil when allowed
	// defaultOpinion is recorded if the user writes none.
	defaultOpinion string
	covers         []string // see Blocker.Covers
	isEnclosed     bool     // a notice publishes the answer: see procedure.Option.Publishes
}

// withRefusal returns the action marked as refused by err. The first refusal wins, and a nil err refuses
// nothing. An action that is refused because of who the user is becomes Irrelevant. An answer does not: its
// holder needs the reason.
func (o Action) withRefusal(err *procedure.Error) Action {
	if o.refusal == nil && err != nil {
		o.refusal, o.WhyNot = err, err.Message
		isForOthers := err.Kind == procedure.Forbidden && o.Action != procedure.ActAnswer
		o.Irrelevant = o.Irrelevant || isForOthers
	}
	o.Allowed = o.refusal == nil
	return o
}

// authorize returns the action, marked as refused if the user may not perform it or it would have no effect. It applies
// the workflow's permission rules, and those that only the server checks.
func (loaded Loaded) authorize(o Action, by procedure.Actor) Action {
	c := procedure.Command{Action: o.Action, Task: o.Task, Answer: o.Answer, Actor: by}
	c.Actor = loaded.chooseActor(c)
	// all other actions need a task or a role
	if (o.Action == procedure.ActUrge || o.Action == procedure.ActCopy) && loaded.Who.ReadsOnly() {
		o = o.withRefusal(procedure.Errorf(procedure.Forbidden, "post.read_only", "您的岗位仅有查阅权限，无法办理。"))
	}
	return o.withRefusal(loaded.checkSystemAction(c)).
		withRefusal(loaded.Snapshot.May(c)).
		withRefusal(loaded.requirePost(c)).
		withRefusal(loaded.checkServerRules(c)).
		withRefusal(loaded.Snapshot.CheckUseful(c))
}

func actionViews(actions []Action) []ActionView {
	out := make([]ActionView, 0, len(actions))
	for _, o := range actions {
		out = append(out, o.ActionView)
	}
	return out
}

// allActions returns the actions on each open task, then those still allowed on the user's past answers, then
// those on the case.
func (loaded Loaded) allActions() []Action {
	loaded = loaded.WithSnapshot()
	var actions []Action
	for _, t := range loaded.Tasks {
		if t.Unfinished() {
			actions = append(actions, loaded.TaskActions(t)...)
			continue
		}
		// An answered task may still allow taking the answer back, or removing an added signer.
		for _, o := range []Action{loaded.takeBackAction(t), loaded.removeSignerAction(t)} {
			if t.State == record.TaskDone && o.Allowed {
				actions = append(actions, o)
			}
		}
	}

	return append(actions, loaded.CaseActions()...)
}

// openTasksKey returns the ids of the open tasks as one string, which changes when the case moves on.
func (loaded Loaded) openTasksKey() string {
	var open []string
	for _, t := range loaded.Tasks {
		if t.Unfinished() {
			open = append(open, t.ID)
		}
	}
	return strings.Join(open, " ")
}

// HoldsTask reports whether the user holds the post of a task, or represents one who does.
func (loaded Loaded) HoldsTask(t record.Task) bool {
	_, ok := loaded.Who.ActorFor(t.Holder, loaded.Case.Kind)
	return ok
}

// ActorForTask returns the actor as which the user acts on a task: in the holder's post if possible, otherwise
// in the active one.
func (loaded Loaded) ActorForTask(t record.Task) procedure.Actor {
	if a, ok := loaded.Who.ActorFor(t.Holder, loaded.Case.Kind); ok {
		return a
	}
	return loaded.Who.Actor()
}

// answerActions returns an action for each answer of a task. The first allowed one that moves the case
// forward is marked Main.
func (loaded Loaded) answerActions(t record.Task) (actions []Action) {
	main := false
	for _, option := range t.Answers() {
		o := loaded.answerAction(t, option)
		if o.Allowed && !main && option.Effect == procedure.Forward && !option.Danger {
			o.Main, main = true, true
		}
		actions = append(actions, o)
	}
	return actions
}

// TaskActions returns the actions on one task, its answers first.
func (loaded Loaded) TaskActions(t record.Task) []Action {
	loaded = loaded.WithSnapshot()
	transferred, shared := loaded.privateFieldNotes(t)
	actions := append(
		loaded.answerActions(t),
		loaded.reassignAction(t, procedure.ActTransfer, transferred),
		loaded.reassignAction(t, procedure.ActDelegate, shared),
	)

	if !loaded.Proc.NoAddedSigners {
		actions = append(actions, loaded.reassignAction(t, procedure.ActAddBefore, shared),
			loaded.reassignAction(t, procedure.ActAddAfter, shared))
	}

	return append(
		actions,
		loaded.removeSignerAction(t),
		loaded.takeBackAction(t),
		loaded.urgeAction(t),
		loaded.markReadAction(t),
		loaded.escalateAction(t),
		loaded.extendAction(t),
		loaded.sendBackAction(t),
	)
}

// removeOperatorActions deletes, in place, the actions reserved to operators and returns the rest. For an
// operator it deletes none.
func removeOperatorActions(actions []Action, who *access.Principal) []Action {
	if who.Has(procedure.Operator) {
		return actions
	}
	return slices.DeleteFunc(actions, func(o Action) bool {
		isOfficeExtension := o.Action == procedure.ActExtend && o.Task == "" && who.Has(procedure.AdmissionOffice)
		return !isOfficeExtension && slices.Contains([]procedure.Action{
			procedure.ActEscalate, procedure.ActExtend, procedure.ActSendBack, procedure.ActSuspend,
			procedure.ActContinue, procedure.ActRepublish,
		}, o.Action)
	})
}

// answerAction returns the action that gives one answer to a task. The action is marked as refused if it is
// forbidden or blocked.
func (loaded Loaded) answerAction(task record.Task, option procedure.Option) Action {
	loaded = loaded.WithSnapshot()
	stage, _ := loaded.Proc.Stage(task.Stage)
	declared, _ := stage.Option(option.Answer)
	if declared.SkipsForm { // the task may have opened before its stage had fields
		option.SkipsForm = true
	}
	if option.Answer == unreported && len(loaded.Case.Joined) == 0 { // no resident follows the case
		option.Told = false
	}

	o := Action{
		ActionView: ActionView{
			Action: procedure.ActAnswer,
			Task:   task.ID,
			Answer: option.Answer,
			Label:  option.Label,
			Danger: option.Danger,
			Needs: Needs{
				Opinion:    option.Opinion,
				Told:       option.Told,
				Attachment: option.Attachment,
				Target:     option.To != nil,
				To:         option.To,
				Disputed:   loaded.requestsSupplement(task, option),
				Form:       loaded.takesForm(task) && option.TakesForm(),
				Revises:    option.Revises,
				Join:       option.Joins,
			},
			Next: loaded.nextSteps().Describe(option, task),
		},
	}

	o.Needs.Private = loaded.Proc.Withheld.HasOpinion(task.Stage, option.Answer)
	o.Button = loaded.nextSteps().NameConsequence(option, task)
	if option.Opens != nil {
		o.Needs.Opens = option.Opens.Kind
	}

	o = loaded.authorize(o, loaded.ActorForTask(task))
	if task.IsDeciding() {
		option.Publishes = declared.Publishes
		o.isEnclosed = option.Publishes != procedure.Enclosed{}
		o.Needs.PublicOpinion, o.Needs.PublicFiles = loaded.Proc.PublicAnswers.Of(task.Stage, option)
		o.Needs.OpinionTitle = declared.OpinionTitle
		o.Needs.AttachmentTitle = declared.AttachmentTitle
	}
	o.AllowsBatch = stage.AllowsBatch && option.IsPlainForward() && task.IsDeciding()
	if o.Allowed {
		o.Needs.EarliestDay = loaded.StepDays().EarliestDay(task, option)
		o.Needs.BeforeTask = loaded.StepDays().DaysBeforeTask(task, option)
	}
	if o.Needs.Form && !o.Needs.EarliestDay.IsZero() {
		o.Needs.DayField = stage.DayField
	}

	if lacks, ok := loaded.blockers[task.ID][option.Answer]; ok && o.refusal == nil {
		o.First = lacks.First
		o.defaultOpinion = lacks.Says
		o.covers = lacks.Covers
		o = loaded.withBlocker(o, lacks)
		if lacks.AsksDay && !o.Needs.EarliestDay.IsZero() {
			o.Needs.AsksDay, o.Needs.KnownDay = true, lacks.DoneOn
			o.AllowsBatch = false
		}
		if o.defaultOpinion != "" {
			o.Next, o.Needs.Opinion = o.Next+"记入办理记录："+o.defaultOpinion, false // the reason is not typed twice
		}
	}

	if option.Effect == procedure.Back {
		o.Needs.ReturnTo = loaded.returnTargets(task)
	}
	return o
}

// returnTargets returns the earlier stages to which the case can be sent back from a task.
func (loaded Loaded) returnTargets(t record.Task) []StageRef {
	var refs []StageRef
	i := slices.IndexFunc(loaded.Snapshot.Tasks, func(o procedure.TaskSnapshot) bool { return o.Task == t.ID })
	for _, name := range loaded.Snapshot.Tasks[i].Back {
		title := name
		if n := slices.IndexFunc(loaded.Stages, func(s record.Stage) bool { return s.Stage == name }); n >= 0 {
			title = loaded.Stages[n].Title
		}
		refs = append(refs, StageRef{Stage: name, Title: title})
	}
	return refs
}

// FindAction returns the entry of actions with the given action and, for ActAnswer, the given answer, or the
// refusal answer.unknown.
func FindAction(actions []Action, action procedure.Action, answer procedure.Answer) (Action, error) {
	i := slices.IndexFunc(actions, func(o Action) bool {
		return o.Action == action && (action != procedure.ActAnswer || o.Answer == answer)
	})
	if i < 0 {
		return Action{}, procedure.Invalidf("answer.unknown", "本待办无此选项。")
	}
	return actions[i], nil
}
