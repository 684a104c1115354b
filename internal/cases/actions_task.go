package cases

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/nextstep"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// This file builds the actions on a task other than answering it, such as transferring it or sending a reminder. Some
// of them belong to operators, the staff who watch for stuck cases and unblock them.

// operatorAction returns an operator's action on a task, which requires an opinion as its reason. next
// says what follows it.
func (loaded Loaded) operatorAction(t record.Task, action procedure.Action, next string) Action {
	o := Action{
		ActionView: ActionView{
			Action: action,
			Task:   t.ID,
			Label:  action.Title(),
			Needs:  Needs{Opinion: true},
			Next:   next,
		},
	}
	return loaded.authorize(o, loaded.ActorForTask(t))
}

func (loaded Loaded) escalateAction(t record.Task) Action {
	o := loaded.operatorAction(t, procedure.ActEscalate, "下一步：上级收到报告，并可查看本办件。")
	if h, read := loaded.superiors[t.ID]; read && h.Unit == "" {
		stage, _ := loaded.Proc.Stage(t.Stage)
		role := cmp.Or(stage.EscalateTo.Role, procedure.GovernmentOffice)
		return o.withRefusal(procedure.Conflictf("escalate.none",
			"本区「%s」岗位空缺，无法上报。请在管理员任命后上报。", role.Title()))
	}
	return o
}

// loadSuperiors returns, by task id, the posts to which open tasks can be escalated. It returns nil unless the
// user is an operator.
func (s *Service) loadSuperiors(ctx context.Context, loaded Loaded) (map[string]procedure.Holder, error) {
	if !loaded.Who.Has(procedure.Operator) {
		return nil, nil
	}
	return s.Reader.Superiors(ctx, loaded.Proc, record.Desk{Case: loaded.Case, Tasks: loaded.Tasks}, s.Clock.Today())
}

func (loaded Loaded) extendAction(t record.Task) Action {
	i := slices.IndexFunc(loaded.deadlines, func(d record.Deadline) bool {
		return d.Clock == t.Clock && d.State == "running"
	})
	const next = "下一步：按延长后的期限重新提醒。"
	if i < 0 {
		return loaded.operatorAction(t, procedure.ActExtend, next)
	}

	period, rule := describeExtension(loaded.deadlines[i])
	rule += loaded.ifEmergency("延至" + procedure.EmergencyClock + "之后的，该时限按相同天数一并延长。")

	o := loaded.operatorAction(t, procedure.ActExtend, next+rule)
	o.Needs.Days, o.Needs.Period = period.N, period.String()
	return o
}

// describeExtension returns the longest extension of d, and the sentence that says how often it can be extended.
func describeExtension(d record.Deadline) (calendar.Period, string) {
	period := d.Deadline.Rule.Period
	if !d.Basis.IsDefault() {
		return period, "本期限为 " + period.String() + "，只能延长一次，最多延长一倍。"
	}
	rule := "本期限为 " + period.String() + "，不是法定期限，写明理由即可延长，次数不限。"
	period.N = procedure.MaxExtension
	return period, rule
}

func (loaded Loaded) sendBackAction(t record.Task) Action {
	o := loaded.operatorAction(t, procedure.ActSendBack, "下一步：从选定的环节重新办理，已有意见保留在办理记录中。")
	o.Danger, o.Needs.ReturnTo = true, loaded.returnTargets(t)
	return o.withRefusal(loaded.checkImpartial())
}

var reassignHints = map[procedure.Action]string{
	procedure.ActTransfer:  "下一步：转由对方负责办理，您无需再办理。",
	procedure.ActDelegate:  "下一步：对方协办后交回，仍由您决定。",
	procedure.ActAddBefore: "下一步：对方签署后，再由您决定。",
	procedure.ActAddAfter:  "下一步：您决定后，再由对方签署。",
}

// reassignAction returns the action that transfers or delegates a task or adds a signer. note is appended to
// its next-step hint.
func (loaded Loaded) reassignAction(t record.Task, action procedure.Action, note string) Action {
	o := Action{ActionView: ActionView{Action: action, Task: t.ID, Label: action.Title(), Needs: Needs{Target: true}}}
	o.Next = reassignHints[action]
	if action == procedure.ActTransfer && loaded.Who.Has(procedure.Operator) && !loaded.HoldsTask(t) {
		o.Label, o.Next = wording.Reassign, "下一步：转由对方负责办理，原办理人无需再办理。"
	}
	o.Next += note
	o.Needs.Clerical = action == procedure.ActTransfer && loaded.isClerical(t)
	return loaded.authorize(o, loaded.ActorForTask(t))
}

func (loaded Loaded) removeSignerAction(t record.Task) Action {
	o := loaded.authorize(Action{
		ActionView: ActionView{Action: procedure.ActRemoveSigner, Task: t.ID, Label: procedure.ActRemoveSigner.Title()},
	}, loaded.ActorForTask(t))
	for _, other := range loaded.Tasks {
		if o.Allowed && other.Parent == t.ID && other.Unfinished() {
			o.Needs.Removable = append(o.Needs.Removable, TaskRef{
				Task:  other.ID,
				Title: other.Holder.Title() + " " + other.Title,
			})
		}
	}
	return o
}

func (loaded Loaded) takeBackAction(t record.Task) Action {
	o := Action{
		ActionView: ActionView{
			Action: procedure.ActTakeBack,
			Task:   t.ID,
			Label:  procedure.ActTakeBack.Title(),
			Next:   "下一步：待办撤回后，由您重新办理。",
		},
	}
	return loaded.authorize(o, loaded.ActorForTask(t))
}

func (loaded Loaded) urgeAction(t record.Task) Action {
	o := Action{
		ActionView: ActionView{
			Action: procedure.ActUrge,
			Task:   t.ID,
			Label:  procedure.ActUrge.Title(),
			Next:   "下一步：提醒" + t.Holder.Title() + "，并记录送达情况。",
		},
	}
	return loaded.authorize(o, loaded.ActorForTask(t))
}

// otherTasksToUrge returns the ids of the other open tasks of t's stage whose holders the user may urge now.
func (loaded Loaded) otherTasksToUrge(t record.Task) (ids []string) {
	for _, o := range loaded.Tasks {
		if o.ID != t.ID && o.Stage == t.Stage && o.State == record.TaskOpen && loaded.urgeAction(o).Allowed {
			ids = append(ids, o.ID)
		}
	}
	return ids
}

func (loaded Loaded) markReadAction(t record.Task) Action {
	return loaded.authorize(Action{
		ActionView: ActionView{Action: procedure.ActRead, Task: t.ID, Label: procedure.ActRead.Title()},
	}, loaded.ActorForTask(t))
}

// maxEventsForBranches is the length up to which a case's log is read for the hints about next steps.
const maxEventsForBranches = 2000

// loadBranches returns the branches that a case can take. It returns nil if the user has nothing to answer, if no
// branch has a condition, or if the case is too long.
func (s *Service) loadBranches(ctx context.Context, loaded Loaded) (*nextstep.Branches, error) {
	isOwn := func(t record.Task) bool { return t.Unfinished() && loaded.answersTask(t) }
	if !nextstep.HasConditions(loaded.Proc.Graph) || loaded.Case.Seq > maxEventsForBranches ||
		!slices.ContainsFunc(loaded.Tasks, isOwn) {
		return nil, nil
	}

	events, err := s.Reader.Events(ctx, loaded.Case.Number, 0, 0)
	if err != nil {
		return nil, err
	}
	filing, err := s.FilingWithCurrentFacts(ctx, events)
	if err != nil {
		return nil, err
	}

	if filing.Parent != nil && filing.Parent.After != "" {
		preceding, err := s.Reader.Case(ctx, access.Everything, filing.Parent.After)
		if err != nil && !procedure.IsNotFound(err) {
			return nil, err
		}
		if err == nil && !preceding.State.Open() { // nothing is left to wait for
			filing.Parent.After = ""
		}
	}

	return nextstep.NewBranches(loaded.Proc.Graph, filing), nil
}
