package cases

import (
	"context"
	"encoding/json"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file turns the entered result of a meeting into the answer to its task, and checks that answer without giving
// it. The same check runs when the result is entered, whenever it is read, and before it is confirmed.

// contextOfSigner returns a context in which the answer to a task can be checked as its holder's. The user keeps his
// own name and units in it, so that he is recused as himself.
func (loaded Loaded) contextOfSigner(ctx context.Context, task record.Task) context.Context {
	if loaded.HoldsTask(task) {
		return ctx
	}
	return access.NewContext(ctx, loaded.Who.AsSignerIn(task.Holder))
}

func takesEntryForm(task record.Task, answer procedure.Answer) bool {
	option, found := procedure.Stage{Options: task.Options}.Option(answer)
	return found && option.TakesForm()
}

// EntryAction returns the answer that an entry stands for, with its values laid over the form in force.
func (s *Service) EntryAction(
	ctx context.Context, task record.Task, entered record.PreparedContent,
) (TaskAction, error) {
	action := TaskAction{
		Action:   procedure.ActAnswer,
		Answer:   entered.Answer,
		Opinion:  entered.Opinion,
		Files:    entered.Files,
		Form:     entered.Form,
		Happened: &HappenedInput{Day: entered.HappenedOn, Reason: entered.LateReason},
	}
	if !takesEntryForm(task, entered.Answer) {
		return action, nil
	}

	stored, err := s.Reader.CaseForm(ctx, task.Case)
	if err == nil {
		action.Form, err = OverlayForm(stored, entered.Form)
	}
	return action, err
}

// loadWholeFormOfEntry returns the form that an entry stands for, as far as the user may read it. The page of a task
// starts from a whole form.
func (s *Service) loadWholeFormOfEntry(
	ctx context.Context, loaded Loaded, task record.Task, entered record.PreparedContent,
) (json.RawMessage, error) {
	action, err := s.EntryAction(ctx, task, entered)
	if err != nil {
		return nil, err
	}
	hidden, err := loaded.HiddenFields()
	if err != nil {
		return nil, err
	}
	return omitMembers(action.Form, hidden)
}

// OverlayForm returns a form with the fields of set in place of its own. A null removes its field.
func OverlayForm(form, set json.RawMessage) (json.RawMessage, error) {
	var changed map[string]json.RawMessage
	if len(set) > 0 && json.Unmarshal(set, &changed) != nil {
		return nil, procedure.Invalidf("form.malformed", "申请表格式有误。")
	}

	fields := DecodeFields(form)
	for field, value := range changed {
		fields[field] = value
		if string(value) == "null" {
			delete(fields, field)
		}
	}
	return json.Marshal(fields)
}

// CheckEntry returns the warnings about an entry, or the refusal that its answer would get now.
func (s *Service) CheckEntry(
	ctx context.Context, loaded Loaded, task record.Task, entered record.PreparedContent,
) (warnings procedure.Findings, _ error) {
	action, err := s.EntryAction(ctx, task, entered)
	if err != nil {
		return nil, err
	}

	ctx = loaded.contextOfSigner(ctx, task)
	prepared, err := s.PrepareOnTask(ctx, task.ID, action)
	if err != nil {
		return nil, withFieldMessages(err)
	}

	if takesEntryForm(task, entered.Answer) {
		check, err := s.CheckTaskForm(ctx, task.ID, action.Form, action.Happened)
		if err != nil {
			return nil, err
		}
		warnings = slicex.Filter(check.Findings, func(f procedure.Finding) bool { return f.Level == procedure.Warn })
	}

	switch command := prepared.Command; {
	case command.Confirmer != nil:
		warnings.Warn("meeting.day_confirmed", "", "按今日已不能作出该决定，确认后须经上级核实会议日期")
	case command.Happened != nil && command.Happened.Backfilled:
		warnings.Warn("meeting.backfilled", "", "审定期限已过，确认后记为事后补录并抄送上级")
	}
	return warnings, nil
}

// withFieldMessages returns a refusal whose message says what is wrong in each field, because an agenda shows no form.
func withFieldMessages(err error) error {
	refusal := procedure.AsError(err)
	if refusal == nil || len(refusal.Fields) == 0 {
		return err
	}

	spelled := *refusal
	spelled.Message = ""
	for _, field := range refusal.Fields {
		spelled.Message += procedure.FullStop(field.Message)
	}
	return &spelled
}
