package cases

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/required"
	"gongzhi/internal/slicex"
)

// This file gives package required the checks of filings, answers and corrections. Nothing in it writes.

// MarkFiling returns which of some fields an application requires.
func (s *Service) MarkFiling(ctx context.Context, kind procedure.Kind, form json.RawMessage, fields []string,
) (*required.FieldMarks, error) {
	intake, who, err := s.IntakeForCheck(ctx, kind)
	if err != nil {
		return nil, err
	}

	p, _ := s.Procedure(kind)
	check := func(values json.RawMessage) ([]procedure.Finding, error) {
		_, c, err := s.checkNewForm(ctx, kind, intake, values, who)
		return c.Findings, err
	}
	return required.Form{Schema: p.Schema, Values: form, Today: s.Clock.Today(), Check: check}.Mark(fields)
}

// MarkTaskForm returns which of some fields the form of a task requires.
func (s *Service) MarkTaskForm(ctx context.Context, task string, form json.RawMessage, happened *HappenedInput,
	fields []string,
) (*required.FieldMarks, error) {
	checked, err := s.loadTaskForCheck(ctx, task, form)
	if err != nil {
		return nil, err
	}

	// The marks of a hidden field would tell how many rows it has, and which of its cells are filled in.
	fields = slicex.Filter(fields, func(field string) bool { return !slices.Contains(checked.hidden, field) })

	loaded, t := checked.loaded, checked.task
	typed := required.Form{Schema: loaded.Proc.Schema, Values: checked.form, Today: s.Clock.Today()}
	if opens := childPrefill(t); opens != nil {
		child, _ := s.Procedure(opens.Kind)
		typed.Schema = child.Schema
		typed.Check = func(values json.RawMessage) ([]procedure.Finding, error) {
			_, c, err := s.checkChildForm(access.NewContext(ctx, loaded.Who), t, loaded.ActorForTask(t), values)
			return c.Findings, err
		}
		return typed.Mark(fields)
	}

	if loaded, err = loaded.withEarlierDay(t, procedure.NoAnswer, happened); err != nil {
		return nil, err
	}
	editing, err := s.loadFormEditing(ctx, loaded, t)
	if err != nil {
		return nil, err
	}

	typed.Check = func(values json.RawMessage) ([]procedure.Finding, error) {
		c, err := s.validateEdit(ctx, editing, values)
		return c.check.Findings, err
	}
	return typed.Mark(fields)
}
