package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// TypedForm is the form of a case as an answer to an open task would leave it, unchecked.
type TypedForm struct {
	Task record.Task
	Form json.RawMessage
	By   procedure.Actor // who would answer
}

// TypedForm returns the case's form with the user's unsent input applied, without validating or storing it. It refuses
// unless the user holds the stage's first open task and that task takes a form.
func (s *Service) TypedForm(ctx context.Context, number, stage string, typed json.RawMessage) (TypedForm, error) {
	loaded, err := s.LoadWithoutDeadlines(ctx, number)
	if err != nil {
		return TypedForm{}, err
	}

	at := slices.IndexFunc(loaded.Tasks, func(t record.Task) bool {
		return t.Stage == stage && t.Unfinished() && t.Added == ""
	})
	if at < 0 {
		named, _ := loaded.Proc.Stage(stage)
		return TypedForm{}, procedure.Conflictf("task.not_open", "本办件当前不在「%s」环节，请刷新页面。",
			named.Title)
	}

	t := loaded.Tasks[at]
	if no := loaded.RequireHolder(t); no != nil {
		return TypedForm{}, no
	}
	if !loaded.takesForm(t) {
		return TypedForm{}, errUnexpectedForm
	}

	stored, err := s.Reader.CaseForm(ctx, number)
	if err != nil {
		return TypedForm{}, err
	}
	w, err := loaded.applyAnswerForm(t, stored, typed)
	return TypedForm{Task: t, Form: w.Form, By: loaded.ActorForTask(t)}, err
}
