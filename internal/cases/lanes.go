package cases

import (
	"context"
	"encoding/json"
	"maps"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// loadSetValues returns the readable values entered so far for a task's unit or period, or nil if the task is for the whole case.
func (s *Service) loadSetValues(ctx context.Context, m Loaded, t record.Task) (map[string]any, error) {
	if t.Set == (procedure.Set{}) {
		return nil, nil
	}
	stored, err := s.Reader.CaseForm(ctx, m.Case.Number)
	if err != nil {
		return nil, err
	}
	values := map[string]any{}
	for field, value := range m.proc.OwnValues(t.Stage, t.Set, stored) {
		values[field] = value
	}
	hidden, err := m.hiddenFields()
	for _, field := range hidden {
		delete(values, field)
	}
	return values, err
}

// restoreTypedForm returns a draft's form (kept) as the user typed it: it removes hidden fields, and copies the values of t's unit
// or period from their table row to the top level. The form is unchanged unless the stage's lane has own values or there are tables.
func (m Loaded) restoreTypedForm(t record.Task, kept json.RawMessage) (json.RawMessage, error) {
	var form map[string]json.RawMessage
	if stage, _ := m.proc.Stage(t.Stage); !stage.Lane.Own && len(m.proc.Tables) == 0 || json.Unmarshal(kept, &form) != nil || form == nil {
		return kept, nil
	}
	maps.Copy(form, m.proc.OwnValues(t.Stage, t.Set, kept))
	hidden, err := m.hiddenFields()
	if err != nil {
		return nil, err
	}
	for _, field := range hidden {
		delete(form, field)
	}
	return json.Marshal(form)
}
