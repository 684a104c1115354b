package corrections

import (
	"context"
	"encoding/json"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/required"
)

// MarkCorrection returns which of some fields a correction may not empty. One that has no value in the request
// counts as emptied.
func (s *Service) MarkCorrection(ctx context.Context, number string, in CorrectionRequest, fields []string,
) (*required.FieldMarks, error) {
	loaded, err := s.core.LoadForReading(ctx, number)
	if err != nil {
		return nil, err
	}
	if loaded.WithSnapshot().Snapshot.May(procedure.Command{Action: procedure.ActCorrect}) != nil {
		return nil, nil // the preview says why the case cannot be corrected
	}
	past, err := s.readPast(ctx, loaded)
	if err != nil {
		return nil, err
	}

	check := func(values json.RawMessage) ([]procedure.Finding, error) {
		request := CorrectionRequest{Values: withNulls(values, fields), Opinions: in.Opinions}
		_, err := s.assessValuesRequest(ctx, past, request)
		if no := procedure.AsError(err); no != nil {
			return cases.RefusalAsFindings(no), nil
		}
		return nil, err
	}
	return required.Form{
		Schema: loaded.Proc.Schema,
		Values: in.Values,
		Today:  s.clock.Today(),
		Check:  check,
	}.Mark(fields)
}

// withNulls returns the values of a correction with null, which clears a field, for each of fields that they lack.
func withNulls(values json.RawMessage, fields []string) json.RawMessage {
	all := map[string]json.RawMessage{}
	for _, field := range fields {
		all[field] = nil
	}

	_ = json.Unmarshal(values, &all) // package required has encoded them as an object
	raw, _ := json.Marshal(all)
	return raw
}
