package cases

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// A procedure can repeat a stage for each of several units or periods, in parallel branches (lanes). The values of
// each are then a row of a table in the form, which a procedure.Set selects. This file gives a user the values of his
// or her own row.

// loadSetValues returns the readable values entered so far for a task's unit or period, or nil if the task is
// for the whole case.
func (s *Service) loadSetValues(ctx context.Context, loaded Loaded, t record.Task) (map[string]any, error) {
	if t.Set == (procedure.Set{}) {
		return nil, nil
	}

	stored, err := s.Reader.CaseForm(ctx, loaded.Case.Number)
	if err != nil {
		return nil, err
	}
	values := map[string]any{}
	own := loaded.Proc.OwnValues(t.Stage, t.Set, stored)
	for field, value := range own {
		values[field] = value
	}

	hidden, err := loaded.HiddenFields()
	for _, field := range hidden {
		delete(values, field)
	}

	reading := loaded.Reading(ctx)
	for field := range values {
		reading.noteValue(field, own[field])
	}
	return values, err
}

// restoreTypedForm returns a draft's form (kept) as the user typed it: it removes hidden fields, and copies the values
// of t's unit or period from their table row to the top level. The form is unchanged unless the stage's lane has own
// values or there are tables.
func (loaded Loaded) restoreTypedForm(t record.Task, kept json.RawMessage) (json.RawMessage, error) {
	var form map[string]json.RawMessage
	stage, _ := loaded.Proc.Stage(t.Stage)
	if (!stage.Lane.Own && len(loaded.Proc.Tables) == 0) || json.Unmarshal(kept, &form) != nil || form == nil {
		return kept, nil
	}
	maps.Copy(form, loaded.Proc.OwnValues(t.Stage, t.Set, kept))
	hidden, err := loaded.HiddenFields()
	if err != nil {
		return nil, err
	}
	for _, field := range hidden {
		delete(form, field)
	}
	return json.Marshal(form)
}

// OwnSets returns the units and periods for which the user's post has filled in a table; none for any other field. The
// user reads and corrects these rows even if the table is hidden.
func (loaded Loaded) OwnSets(field string) (sets []procedure.Set) {
	if loaded.IsUnrecorded {
		return nil
	}

	for _, t := range loaded.Tasks {
		fills := slices.ContainsFunc(loaded.Proc.Tables, func(table procedure.Table) bool {
			return table.Name == field && table.Stage == t.Stage
		})
		if fills && t.State == record.TaskDone && loaded.holdsAssignedPost(t) && loaded.checkTaskRecusal(t) == nil {
			sets = append(sets, t.Set)
		}
	}
	return sets
}

// whollyHidden returns those of the hidden fields of which the user reads no row either.
func (loaded Loaded) whollyHidden(hidden []string) []string {
	return slices.DeleteFunc(slices.Clone(hidden), func(field string) bool { return len(loaded.OwnSets(field)) > 0 })
}

// withOwnRows returns a form without the hidden fields, but with the user's own rows of the hidden tables.
func (loaded Loaded) withOwnRows(form json.RawMessage, hidden []string) (json.RawMessage, error) {
	return editMembers(form, func(field string, value json.RawMessage) (json.RawMessage, error) {
		if !slices.Contains(hidden, field) {
			return value, nil
		}
		if sets := loaded.OwnSets(field); len(sets) > 0 {
			return procedure.RowsOf(value, sets), nil
		}
		return nil, nil
	})
}
