package elections

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/cases"
)

// addPresentValues adds to the layout of a case, under "present", the values that have overtaken fields of its form:
// the size of a corrected roll, and the election committee after nominations. The console shows them in place of the
// stored ones. The form itself stays as it was entered, because clients send it back with their answers.
func (s *Service) addPresentValues(ctx context.Context, d *cases.CaseDetail) error {
	var entered struct {
		Voters               int64
		Organisers, Reserves []string
	}
	if err := json.Unmarshal(d.Filing.Form, &entered); err != nil {
		return err
	}

	present := map[string]any{}
	base, imported, err := s.loadBase(ctx, d.Case)
	if err != nil {
		return err
	}
	if voters := base.Count(imported); entered.Voters > 0 && voters > 0 && voters != entered.Voters {
		present["voters"] = voters
	}

	if readSitting := s.Hooks[d.Case.Kind].SittingOrganisers; readSitting != nil && len(entered.Organisers) > 0 {
		members, reserves, err := readSitting(ctx, d.Case.Number, d.Filing.Form)
		if err != nil {
			return err
		}
		if !slices.Equal(members, entered.Organisers) || !slices.Equal(reserves, entered.Reserves) {
			present["organisers"], present["reserves"] = members, reserves
		}
	}
	if len(present) == 0 {
		return nil
	}

	layout := map[string]any{}
	if err := json.Unmarshal(d.Filing.UI, &layout); err != nil {
		return err
	}
	layout["present"] = present
	d.Filing.UI, err = json.Marshal(layout)
	return err
}
