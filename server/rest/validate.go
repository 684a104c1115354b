package rest

import (
	"encoding/json"
	"errors"
	"reflect"

	"github.com/danielgtaylor/huma/v2"
)

// FieldErrors validates a value against the API's schema of its type, for command-line tools that bypass the API. It
// returns Chinese messages by field name.
func FieldErrors(in any) (map[string]string, error) {
	text, err := json.Marshal(in)
	if err != nil {
		return nil, err
	}

	var value map[string]any
	if err := json.Unmarshal(text, &value); err != nil {
		return nil, err
	}

	wrong := map[string]string{}
	for _, err := range huma.NewModelValidator().Validate(reflect.TypeOf(in), value) {
		var detail *huma.ErrorDetail
		if !errors.As(err, &detail) {
			return nil, err
		}
		_, wrong[detail.Location] = translateMessage(detail.Message)
	}

	return wrong, nil
}
