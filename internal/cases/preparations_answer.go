package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file lets an assistant draft the answer to a superior's task. The draft is called a preparation, and the
// superior who submits it is the signer (see preparations.go).

// maxPreparableTasks is how many tasks the workbench offers for drafting.
const maxPreparableTasks = 200

var errNotAssistant = procedure.Errorf(procedure.Forbidden, "preparation.not_assistant",
	"您无法为本待办代拟意见：待办已办理、不由本单位负责人办理，或需填写仅办理岗位可查看的字段。")

// signerForTask returns a principal with which the user, an assistant (代拟), can check an answer as t's holder would
// give it. It returns nil unless the user assists that post and t is open, not the user's own, not assigned by name and
// asks no private field. The clerks of a case assist its organiser.
func (loaded Loaded) signerForTask(t record.Task) *access.Principal {
	if !t.Unfinished() || t.Holder.User != "" || loaded.HoldsTask(t) || loaded.asksPrivateField(t) {
		return nil
	}
	if isActiveClerk(loaded.clerks, loaded.Who.User.ID) && t.Holder.IsSame(loaded.organiser()) {
		return loaded.Who.AsSignerFor(t.Holder)
	}
	for _, signer := range loaded.Who.AsSigners() {
		if t.Holder.IsHeldBy(signer.Actor()) {
			return signer
		}
	}
	return nil
}

func (loaded Loaded) asksPrivateField(t record.Task) bool {
	stage, _ := loaded.Proc.Stage(t.Stage)
	if len(stage.Asks) == 0 {
		return false
	}
	private, _ := loaded.Proc.Hidden(nil) // a layout that cannot be read fails the page of the case
	return slices.ContainsFunc(stage.Asks, func(field string) bool { return slices.Contains(private, field) })
}

// preparableTasks returns up to maxPreparableTasks open tasks that the user may prepare and that have no preparation
// waiting or returned to the user. Those of the cases that the user clerks come first.
func (s *Service) preparableTasks(ctx context.Context) ([]record.Task, error) {
	clerked, err := s.loadClerkedCases(ctx)
	if err != nil {
		return nil, err
	}

	var tasks []record.Task
	answerable := map[string]bool{} // the user needs no draft for these
	for _, loaded := range clerked {
		for _, t := range loaded.Tasks {
			answerable[t.ID] = loaded.answersAsClerk(t)
			if loaded.signerForTask(t) != nil {
				tasks = append(tasks, t)
			}
		}
	}

	assisted, err := s.listAssistedTasks(ctx)
	if err != nil {
		return nil, err
	}
	for _, t := range assisted {
		if !slices.ContainsFunc(tasks, func(listed record.Task) bool { return listed.ID == t.ID }) {
			tasks = append(tasks, t)
		}
	}
	if len(tasks) == 0 {
		return nil, nil
	}

	prepared, err := s.Preparations().OfUnits(ctx)
	user := access.From(ctx).User.ID
	tasks = slices.DeleteFunc(tasks, func(t record.Task) bool {
		return answerable[t.ID] || slices.ContainsFunc(prepared, func(p record.Preparation) bool {
			isReturnedToUser := p.State == record.PreparationReturned && p.By == user
			return p.Task == t.ID && (p.State == record.PreparationWaiting || isReturnedToUser)
		})
	})
	return tasks[:min(len(tasks), maxPreparableTasks)], err
}

// listAssistedTasks returns the open tasks that the user may prepare through the post of an assistant.
func (s *Service) listAssistedTasks(ctx context.Context) ([]record.Task, error) {
	who := access.From(ctx)
	var signers record.Grant
	for _, in := range who.AsSigners() {
		signers.Holders = append(signers.Holders, procedure.Holder{Unit: in.Active.Unit, Role: in.Active.Role})
	}

	if len(signers.Holders) == 0 {
		return nil, nil
	}
	filter := record.TaskFilter{Box: record.BoxTodo, Limit: maxPreparableTasks}
	page, err := s.Lists.Tasks(ctx, record.Scope{signers}, filter)
	if err != nil {
		return nil, err
	}

	numbers := slicex.Map(page.Items, func(t record.Task) string { return t.Case })
	visible, err := s.Reader.Visible(ctx, who.Scope, numbers)
	return slicex.Filter(page.Items, func(t record.Task) bool {
		return visible[t.Case] && s.loadedFromTask(who, t).signerForTask(t) != nil
	}), err
}

// TasksAwaitingDraft returns the organiser's open tasks whose answer the clerks of a case may only draft, and for which
// no draft waits for signing. It needs no session.
func (s *Service) TasksAwaitingDraft(ctx context.Context, number string) ([]record.Task, error) {
	loaded, err := s.LoadUnscoped(ctx, number)
	if err != nil {
		return nil, err
	}

	tasks := slicex.Filter(loaded.Tasks, func(t record.Task) bool {
		isDraftable := loaded.isWithOrganiser(t) && !loaded.asksPrivateField(t)
		return t.State == record.TaskOpen && isDraftable && !loaded.isOpenToClerks(t)
	})
	if len(tasks) == 0 {
		return nil, nil
	}

	waiting, err := s.Lists.WaitingPreparations(ctx, []string{loaded.organiser().Unit})
	return slices.DeleteFunc(tasks, func(t record.Task) bool {
		return slices.ContainsFunc(waiting, func(p record.Preparation) bool { return p.Task == t.ID })
	}), err
}

// PreparingDetail returns the page of a case for an assistant who prepares one of its tasks. It shows what the
// assistant may read, and its actions are the answers of that task.
func (s *Service) PreparingDetail(ctx context.Context, task string) (*CaseDetail, error) {
	loaded, t, err := s.LoadTask(ctx, task)
	if err != nil {
		return nil, err
	}

	signer := loaded.signerForTask(t)
	if signer == nil {
		return nil, errNotAssistant
	}
	d, err := s.Detail(ctx, t.Case, false)
	if err != nil || loaded.IsUnrecorded {
		return d, err
	}

	values, err := s.loadSetValues(ctx, loaded, t)
	if err != nil {
		return nil, err
	}
	if err := s.addBriefs(ctx, loaded, d, func(v TaskView) bool { return v.ID == task }); err != nil {
		return nil, err
	}
	if loaded, _, err = s.LoadTask(access.NewContext(ctx, signer), task); err != nil {
		return nil, err
	}
	if loaded.branches, err = s.loadBranches(ctx, loaded); err != nil {
		return nil, err
	}

	d.Actions = actionViews(slices.DeleteFunc(loaded.TaskActions(t), func(a Action) bool {
		return a.Action != procedure.ActAnswer
	}))
	if err := s.proposeLateReason(ctx, loaded, d.Actions); err != nil {
		return nil, err
	}

	v := &d.Tasks[slices.IndexFunc(d.Tasks, func(o TaskView) bool { return o.ID == task })] // tasks are never removed

	v.Values = values
	if loaded.canFillForm(t) {
		filled, err := s.completeTaskView(ctx, loaded, *v)
		if err != nil {
			return nil, err
		}
		v.UI = filled.UI
	}

	p, err := s.Preparations().FindReadable(ctx, preparations.IDOfTask(task))
	if err == nil && p.State != record.PreparationSubmitted {
		loaded.Reading(ctx).NoteForm(p.Content.Form)
		v.Preparation, err = s.Preparations().View(ctx, p)
		return d, err
	} else if err != nil && procedure.AsError(err) == nil {
		return nil, err
	}

	return d, nil
}

// restoreHiddenFields returns form with the case's stored values in the fields that the user may not read, and those
// fields' names. If t files a child case, it returns form unchanged and no names.
func (s *Service) restoreHiddenFields(
	ctx context.Context, loaded Loaded, t record.Task, form json.RawMessage,
) (_ json.RawMessage, hidden []string, err error) {
	if childPrefill(t) != nil {
		return form, nil, nil
	}
	if hidden, err = loaded.HiddenFields(); err != nil || len(form) == 0 {
		return form, hidden, err
	}
	current, err := s.Reader.CaseForm(ctx, loaded.Case.Number)
	if err == nil {
		form, err = copyFields(current, RestoreNames(current, form, loaded.Withheld.Names), hidden)
	}
	return form, append(hidden, slicex.Map(loaded.Withheld.Names, procedure.RollNames.Path)...), err
}

// PrepareAnswer validates an assistant's answer as if the task's holder gave it, and stores it as a preparation for the
// holder to submit. It replaces the task's earlier preparation, but refuses if another assistant's is still waiting.
func (s *Service) PrepareAnswer(ctx context.Context, task string, b TaskAction) (*preparations.PreparationView, error) {
	loaded, t, err := s.LoadTask(ctx, task)
	if err != nil {
		return nil, err
	}

	signer := loaded.signerForTask(t)
	switch {
	case signer == nil:
		return nil, errNotAssistant
	case b.Action != procedure.ActAnswer || len(b.Fields) > 0:
		return nil, procedure.Invalidf("preparation.action", "仅可代拟办理结果和意见。转办、加签由办理人本人操作。")
	}

	p := record.Preparation{
		ID:    preparations.IDOfTask(task),
		Unit:  t.Holder.Unit,
		Role:  t.Holder.Role,
		Kind:  t.Kind,
		Case:  t.Case,
		Task:  task,
		Title: t.CaseTitle + "：" + t.Title,
		Content: record.PreparedContent{
			Answer:   b.Answer,
			Opinion:  b.Opinion,
			Files:    b.Files,
			ReturnTo: b.ReturnTo,
			Mode:     b.Mode,
			Disputed: b.Disputed,
		},
	}

	if b.Happened != nil {
		p.Content.HappenedOn, p.Content.LateReason = b.Happened.Day, b.Happened.Reason
	}
	sent := b.Form
	if b.Form, p.Content.Hidden, err = s.restoreHiddenFields(ctx, loaded, t, sent); err != nil {
		return nil, err
	}
	if p.Content.Form, err = omitMembers(sent, p.Content.Hidden); err != nil {
		return nil, err
	}

	checked, err := s.PrepareOnTask(access.NewContext(ctx, signer), task, b)
	if err != nil {
		return nil, s.maskRefusal(ctx, loaded, err)
	}
	p.Content.Target, p.Content.AlsoTo = checked.Command.Target, checked.Command.AlsoTo
	if !checked.Input.Assessed { // those of a correction are the proposer's
		p.Content.Papers = record.AppendAttachmentIDs(nil, checked.Input.FormAttachments)
	}

	all, err := s.Reader.Preparations(ctx, []string{p.Unit}, t.OpenedAt)
	if err != nil {
		return nil, err
	}

	if i := slices.IndexFunc(all, func(old record.Preparation) bool { return old.ID == p.ID }); i >= 0 {
		if old := all[i]; old.State == record.PreparationWaiting && old.By != loaded.Who.User.ID {
			return nil, preparations.TakenError(old)
		}
		p.Version = all[i].Version
	}

	return s.Preparations().SaveForSigner(ctx, p)
}

// loadPreparedAnswer returns the answer to t that an assistant prepared and that waits for the user to submit it, or
// nil. It adds to the prepared form the stored values of the fields that the assistant could not read and the user can.
func (s *Service) loadPreparedAnswer(
	ctx context.Context,
	loaded Loaded,
	t record.Task,
) (*preparations.PreparationView, error) {
	p, err := s.Preparations().FindReadable(ctx, preparations.IDOfTask(t.ID))
	if procedure.AsError(err) != nil || (err == nil && (p.State != record.PreparationWaiting || t.Holder.User != "")) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	if p.Sheet != nil {
		if p.Content.Form, err = s.loadWholeFormOfEntry(ctx, loaded, t, p.Content); err != nil {
			return nil, err
		}
	}

	if len(p.Content.Form) > 0 && len(p.Content.Hidden) > 0 {
		current, err := s.Reader.CaseForm(ctx, t.Case)
		if err != nil {
			return nil, err
		}

		hidden, err := loaded.HiddenFields()
		if err != nil {
			return nil, err
		}
		unread := slices.DeleteFunc(slices.Clone(loaded.Proc.Withheld.Names), func(c procedure.RollNames) bool {
			return !slices.Contains(p.Content.Hidden, c.Path())
		})
		if len(loaded.Withheld.Names) == 0 {
			p.Content.Form = RestoreNames(current, p.Content.Form, unread)
		}

		restored := slices.DeleteFunc(slices.Clone(p.Content.Hidden), func(field string) bool {
			return slices.Contains(hidden, field)
		})
		if p.Content.Form, err = copyFields(current, p.Content.Form, restored); err != nil {
			return nil, err
		}
	}

	loaded.Reading(ctx).NoteForm(p.Content.Form)
	return s.Preparations().View(ctx, p)
}

// creditPreparer records the author of the preparation ref in c's actor, and returns the preparation. It refuses if c
// does not answer the preparation's task, or if the preparation has changed since ref.Version.
func (s *Service) creditPreparer(
	ctx context.Context, c *procedure.Command, ref PreparationRef,
) (record.Preparation, error) {
	p, err := s.Preparations().FindReadable(ctx, ref.ID)
	switch {
	case err != nil:
		return p, err
	case p.Task != c.Task || c.Action != procedure.ActAnswer:
		return p, preparations.ErrNotFound
	case p.Version != ref.Version:
		return p, preparations.ErrChanged
	}
	setPreparer(&c.Actor, p)
	c.Minutes = p.Sheet != nil
	return p, nil
}
