package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file saves what a user has typed as a draft when an answer to a task is refused, so that the input is not
// lost, and loads it again when the task is reopened.

// KeptAnswer is the draft saved from the user's refused answer, or what was entered in an answer that was returned.
type KeptAnswer struct {
	Opinion     string              `json:"opinion" doc:"the opinion that was typed"`
	Form        json.RawMessage     `json:"form,omitempty" doc:"the values that were entered in the form"`
	Attachments []record.Attachment `json:"attachments" doc:"the files that were attached"`
}

const formSavedMessage = "已填内容已保存为草稿，再次打开本待办时可继续填写。"

// saveAnswerDraft stores the user's input as a draft, replacing an earlier draft for the same task.
func (s *Service) saveAnswerDraft(ctx context.Context, number string, t *record.Task, w Input) error {
	written := w.draftCommand()
	written.Case = number
	written.Actor = access.From(ctx).Actor()
	written.At = s.Clock.Now()
	if t != nil {
		written.Task = t.ID
	}
	err := s.Drafts.KeepOpinion(ctx, written)
	if err != nil {
		s.Logger.ErrorContext(ctx, "opinion could not be kept as a draft", "case", number, "error", err)
	}
	return err
}

// draftCommand returns the input as the command that a draft stores, with the form as typed.
func (w Input) draftCommand() record.Command {
	if len(w.form) > 0 || w.Assessed {
		w.Fields = w.form
	}
	return record.Command{Opinion: w.Opinion, Files: w.Files, Fields: w.Fields}
}

// saveDraftOnRefusal saves the input w as a draft if err rejects a submitted form, or is a conflict that a
// person's input has met (except ErrKeyReused). It then returns err with a note on what was saved. It returns
// any other err unchanged.
func (s *Service) saveDraftOnRefusal(ctx context.Context, number string, t *record.Task, w Input, err error) error {
	refusal := procedure.AsError(err)
	if refusal == nil {
		return err
	}

	shown := *refusal
	switch {
	case refusal.Kind == procedure.Invalid && len(w.form) > 0:
		if s.saveAnswerDraft(ctx, number, t, w) == nil {
			shown.Kept = formSavedMessage
		}
	case refusal.Kind != procedure.Conflict, refusal.Code == ErrKeyReused.Code, !w.draftCommand().HasUserInput(),
		access.From(ctx).Service != nil:
		return err
	case s.saveAnswerDraft(ctx, number, t, w) != nil:
		shown.Message = procedure.FullStop(refusal.Message) + "您填写的意见未能保存，请先自行复制。"
	default:
		shown.Kept = record.OpinionKept
		shown.Message = procedure.FullStop(refusal.Message) + shown.Kept
	}

	return &shown
}

// loadAnswerDraft returns the draft saved from the user's refused answer to a task, or nil if there is none.
func (s *Service) loadAnswerDraft(ctx context.Context, task string) (*KeptAnswer, error) {
	user := access.From(ctx).User.ID
	d, err := s.Reader.Draft(ctx, user, record.OpinionDraftID(user, task))
	if procedure.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	var written record.Command
	if json.Unmarshal(d.Form, &written) != nil { // its owner has saved something else in its place
		return nil, nil
	}
	files, err := s.loadLooseFiles(ctx, d.Files)
	if err != nil {
		return nil, err
	}

	return &KeptAnswer{Opinion: written.Opinion, Form: written.Fields, Attachments: files}, nil
}

// loadLooseFiles returns the files that belong to no field of the form. It returns none unless the user may attach all.
func (s *Service) loadLooseFiles(ctx context.Context, ids []string) ([]record.Attachment, error) {
	files, err := s.UsableFiles(ctx, ids)
	if err != nil && procedure.AsError(err) == nil {
		return nil, err
	}
	return slices.DeleteFunc(files, func(a record.Attachment) bool { return a.Field != "" }), nil
}

// completeTaskView adds the task's subject and, for its holder, the prepared answer, entered values, form
// layout and draft.
func (s *Service) completeTaskView(ctx context.Context, loaded Loaded, v TaskView) (TaskView, error) {
	v, err := s.withSubject(ctx, v)
	if err != nil || loaded.IsUnrecorded {
		return v, err
	}

	if v.Unfinished() && loaded.HoldsTask(v.Task) {
		if v.Preparation, err = s.loadPreparedAnswer(ctx, loaded, v.Task); err != nil {
			return v, err
		}
		v.Values, err = s.loadSetValues(ctx, loaded, v.Task)
	}

	if err != nil || !loaded.canFillForm(v.Task) {
		return v, err
	}

	var locked []string
	if lockedFields := s.Intakes[loaded.Proc.Kind].LockedFields; lockedFields != nil {
		if locked, err = lockedFields(ctx, loaded.Case.Number, v.Stage); err != nil {
			return v, err
		}
	}
	if v.Stage == loaded.Proc.Clerks.NamedAt && len(loaded.clerks) > 0 {
		locked = append(locked, procedure.ClerksField)
	}

	if v.UI, err = loaded.Proc.Layout(v.Stage, locked...); err != nil {
		return v, err
	}
	if v.Kept, err = s.loadAnswerDraft(ctx, v.ID); err != nil {
		return v, err
	}
	if v.Kept == nil {
		v.Kept, err = s.loadReturnedEntry(ctx, loaded, v.Task)
		return v, err
	}

	v.Kept.Form, err = loaded.restoreTypedForm(v.Task, withoutNames(v.Kept.Form, loaded.Withheld.Names))
	loaded.Reading(ctx).NoteForm(v.Kept.Form)
	return v, err
}
