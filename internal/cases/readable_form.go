package cases

import (
	"context"
	"encoding/json"
	"fmt"
)

// ReadableForm is what a session may read of a case's current form.
type ReadableForm struct {
	Hidden  []string // the fields that it may not read
	values  map[string]json.RawMessage
	reading Reading
}

// Show returns the value of a field for the user to see, or nil. It notes the reading of a private value.
func (f ReadableForm) Show(field string) json.RawMessage {
	f.reading.noteValue(field, f.values[field])
	return f.values[field]
}

// ReadableForm returns a case's current form, as far as the session may read it.
func (s *Service) ReadableForm(ctx context.Context, number string) (ReadableForm, error) {
	loaded, err := s.LoadCurrent(ctx, number)
	if err != nil {
		return ReadableForm{}, err
	}
	form := ReadableForm{reading: loaded.Reading(ctx)}
	if form.Hidden, err = loaded.HiddenFields(); err != nil {
		return ReadableForm{}, err
	}

	current, err := s.Reader.CaseForm(ctx, number)
	if err != nil {
		return ReadableForm{}, err
	}
	if err := json.Unmarshal(withoutNames(current, loaded.Withheld.Names), &form.values); err != nil {
		return ReadableForm{}, fmt.Errorf("the application of %s: %w", number, err)
	}

	for _, field := range form.Hidden {
		delete(form.values, field)
	}
	return form, nil
}
