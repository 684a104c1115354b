package cases

import (
	"context"
	"encoding/json"
	"fmt"
)

// ReadableForm returns the values of a case's current form that the session may read, and the names of
// the other fields.
func (s *Service) ReadableForm(
	ctx context.Context, number string,
) (values map[string]json.RawMessage, hidden []string, err error) {
	loaded, err := s.loadCurrent(ctx, number)
	if err != nil {
		return nil, nil, err
	}
	if hidden, err = loaded.hiddenFields(); err != nil {
		return nil, nil, err
	}

	current, err := s.Reader.CaseForm(ctx, number)
	if err != nil {
		return nil, nil, err
	}
	if err := json.Unmarshal(withoutNames(current, loaded.withheld.Names), &values); err != nil {
		return nil, nil, fmt.Errorf("the application of %s: %w", number, err)
	}

	for _, field := range hidden {
		delete(values, field)
	}
	return values, hidden, nil
}
