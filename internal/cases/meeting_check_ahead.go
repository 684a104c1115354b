package cases

import (
	"context"
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

// A review that is closed cannot be opened again. So this file runs the checks of a result that do not need the
// meeting's task, before the review is closed for it.

// CheckResultAhead refuses a result that its stage would not take on the day of the meeting. It returns the form of
// the result, with the proposed value in each asked field that it lacks.
func (s *Service) CheckResultAhead(
	ctx context.Context, loaded Loaded, day calendar.Date, in record.PreparedContent,
) (json.RawMessage, error) {
	if day.Before(calendar.DateOf(loaded.Now)) {
		loaded.happened = &procedure.Happened{Day: day}
	}

	task := loaded.awaitedMeetingTask()
	action, err := FindAction(listAnswersAhead(task), procedure.ActAnswer, in.Answer)
	if err != nil {
		return nil, err
	}
	if err := s.checkRefusedAnswer(ctx, loaded, task, in.Answer); err != nil {
		return nil, err
	}
	if err := s.ValidateInput(ctx, action, Input{Opinion: in.Opinion}, task.Case); err != nil {
		return nil, err
	}

	if !action.Needs.Form {
		if len(in.Form) > 0 && string(in.Form) != "null" {
			return nil, errUnexpectedForm
		}
		return nil, nil
	}

	stored, err := s.Reader.CaseForm(ctx, task.Case)
	if err != nil {
		return nil, err
	}
	set, err := s.addProposedValues(ctx, loaded, task, stored, in.Form)
	if err != nil {
		return nil, err
	}
	return set, withFieldMessages(s.checkDecidedForm(ctx, loaded, task, action, stored, set))
}

// awaitedMeetingTask returns the open task of the meeting. If there is none yet, it returns one that stands in for it,
// and has neither an id nor a holder.
func (loaded Loaded) awaitedMeetingTask() record.Task {
	if task, found := loaded.FindMeetingTask(); found {
		return task
	}

	stage, _ := loaded.Proc.Stage(loaded.Secretariat.Stage)
	return record.Task{
		Case:     loaded.Case.Number,
		Kind:     loaded.Case.Kind,
		Stage:    stage.Name,
		Options:  stage.Options,
		OpenedAt: loaded.Now,
	}
}

// listAnswersAhead returns the answers of a task that may not be open yet, each with the input that it needs.
func listAnswersAhead(task record.Task) (answers []Action) {
	for _, option := range task.Options {
		view := ActionView{
			Action: procedure.ActAnswer,
			Answer: option.Answer,
			Label:  option.Label,
			Needs:  Needs{Opinion: option.Opinion, Form: option.TakesForm()},
		}
		answers = append(answers, Action{ActionView: view})
	}
	return answers
}

// checkRefusedAnswer refuses an answer that Intake.RefusedAnswers rules out on the day of the meeting.
func (s *Service) checkRefusedAnswer(
	ctx context.Context, loaded Loaded, task record.Task, answer procedure.Answer,
) error {
	refusedAnswers := s.Intakes[task.Kind].RefusedAnswers
	if refusedAnswers == nil {
		return nil
	}

	refused, err := refusedAnswers(ctx, task.Case, task.Stage, loaded.actTime())
	if why := refused[answer]; why != nil {
		return why
	}
	return err
}

// addProposedValues returns set, the fields that a meeting has set, with the proposed value in each asked field that
// it lacks.
func (s *Service) addProposedValues(
	ctx context.Context, loaded Loaded, task record.Task, stored, set json.RawMessage,
) (json.RawMessage, error) {
	form, err := OverlayForm(stored, set)
	if err != nil {
		return nil, err
	}
	edited, err := s.checkEditedForm(ctx, loaded, task, form)
	if err != nil {
		return nil, err
	}

	fields := map[string]any{}
	stage, _ := loaded.Proc.Stage(task.Stage)
	for _, field := range stage.Asks {
		if proposed, found := edited.check.Proposed[field]; found {
			fields[field] = proposed
		}
	}
	for field, value := range DecodeFields(set) {
		fields[field] = value
	}
	return json.Marshal(fields)
}

// checkDecidedForm refuses the fields that a meeting has set if its answer or the intake does not allow them.
func (s *Service) checkDecidedForm(
	ctx context.Context, loaded Loaded, task record.Task, answer Action, stored, set json.RawMessage,
) error {
	form, err := OverlayForm(stored, set)
	if err != nil {
		return err
	}
	if form, err = s.limitPlainConsent(ctx, loaded, task, answer, form); err != nil {
		return err
	}
	edited, err := s.checkEditedForm(ctx, loaded, task, form)
	if err != nil {
		return err
	}

	if why, isRefused := edited.check.Refuses[answer.Answer]; isRefused {
		return BlockedFilingError(hook.Check{Findings: []procedure.Finding{why}})
	}
	if !edited.check.OK {
		return BlockedFilingError(edited.check)
	}
	return nil
}
