package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A reviewer can return a case to an earlier stage for rework. This file fills the new task with what was entered
// there the first time, so that the user need not type or upload it again.

// loadReturnedEntry returns the part of a returned answer that the task t would otherwise ask for again: the fields
// of a stage that starts empty in each round, and the compulsory files. It returns nil if t follows no return.
func (s *Service) loadReturnedEntry(ctx context.Context, loaded Loaded, t record.Task) (*KeptAnswer, error) {
	returned := loaded.findReturnedTask(t)
	if returned == nil {
		return nil, nil
	}

	form, err := s.loadReturnedFields(ctx, loaded, t)
	if err != nil {
		return nil, err
	}

	files, err := s.loadReturnedFiles(ctx, *returned)
	if err != nil {
		return nil, err
	}

	if form == nil && len(files) == 0 {
		return nil, nil
	}
	return &KeptAnswer{Form: form, Attachments: files}, nil
}

// findReturnedTask returns the task whose answer was sent back to be corrected in t, or nil if there is none.
func (loaded Loaded) findReturnedTask(t record.Task) *record.Task {
	cause := loaded.findAnswerBefore(t)
	if cause == nil {
		return nil
	}

	stage, _ := loaded.Proc.Stage(cause.Stage)
	option, _ := stage.Option(cause.Answer)
	if !option.Returns && option.Effect != procedure.Back {
		return nil
	}

	for _, earlier := range slices.Backward(loaded.Tasks) {
		isSameStep := earlier.Stage == t.Stage && earlier.Set == t.Set && earlier.Holder.Unit == t.Holder.Unit
		if isSameStep && earlier.Answer != procedure.NoAnswer {
			return &earlier
		}
	}
	return nil
}

// loadReturnedFields returns the fields that the stage of t writes, as far as the user may read them. It returns nil
// for a stage whose form starts from its former values anyway, as all stages of a definition do.
func (s *Service) loadReturnedFields(ctx context.Context, loaded Loaded, t record.Task) (json.RawMessage, error) {
	stage, _ := loaded.Proc.Stage(t.Stage)
	if !stage.Anew || loaded.Proc.Definition != "" {
		return nil, nil
	}

	stored, err := s.Reader.CaseForm(ctx, loaded.Case.Number)
	if err != nil {
		return nil, err
	}

	hidden, err := loaded.HiddenFields()
	if err != nil {
		return nil, err
	}

	isReadable := func(field string) bool { return !slices.Contains(hidden, field) }
	fields := slicex.Filter(loaded.Proc.Writable(t.Stage), isReadable)
	form, err := copyFields(withoutNames(stored, loaded.Withheld.Names), json.RawMessage("{}"), fields)
	loaded.Reading(ctx).NoteForm(form)
	return form, err
}

// loadReturnedFiles returns the files of the answer to the task returned, if that answer needs a file and the user
// may attach them again.
func (s *Service) loadReturnedFiles(ctx context.Context, returned record.Task) ([]record.Attachment, error) {
	option, _ := procedure.Stage{Options: returned.Options}.Option(returned.Answer)
	if !option.Attachment {
		return nil, nil
	}

	events, err := s.Reader.Events(ctx, returned.Case, 0, 0)
	if err != nil {
		return nil, err
	}

	answer := slicex.First(events, func(e procedure.Event) bool { return AnsweredTask(e) == returned.ID })
	return s.loadLooseFiles(ctx, answer.Files)
}
