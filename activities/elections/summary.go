package elections

import (
	"context"
	"encoding/json"
	"fmt"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// Summaries holds the Temporal activity for the final report on a programme, the case in which a street (the
// subdistrict office) organises the elections of its communities. Recorded histories depend on the method name.
type Summaries struct {
	Cases   procedure.Cases
	Rulings func(context.Context) (elections.Rulings, error)
}

// Annulled is an election that a ruling has declared wholly void.
type Annulled struct {
	Case     string `json:"case"`
	Repeated bool   `json:"repeated,omitempty"` // a later election of the community is completed and stands
}

// AnnulledElections returns the elections among numbers that a ruling has declared wholly void, and whether each was
// repeated. It writes nothing.
func (a *Summaries) AnnulledElections(ctx context.Context, numbers []string) (all []Annulled, err error) {
	rulings, err := a.Rulings(ctx)
	if err != nil {
		return nil, err
	}

	for _, number := range numbers {
		about := rulings.About(number)
		if err := about.CheckReadable(); err != nil {
			return nil, err
		}
		if !about.Void() {
			continue
		}

		community := slicex.First(about, func(r elections.Ruling) bool { return r.Damage == nil }).Communities[0]
		repeated, err := a.wasRepeated(ctx, number, community, rulings)
		if err != nil {
			return nil, fmt.Errorf("the elections after %s: %w", number, err)
		}
		all = append(all, Annulled{number, repeated})
	}

	return all, nil
}

// wasRepeated reports whether the community has completed a valid election after the void one with that number.
func (a *Summaries) wasRepeated(
	ctx context.Context,
	number, community string,
	rulings elections.Rulings,
) (bool, error) {
	void, err := a.Cases.Filed(ctx, number)
	if err != nil || void == nil {
		return false, err
	}

	if err := rulings.In(community).CheckReadable(); err != nil {
		return false, err
	}

	filed, err := a.Cases.Mentioning(ctx, community, void.Kind)
	later := false
	for _, f := range filed {
		var form struct{ Community string }
		if later && f.State == procedure.Completed && !rulings.About(f.Number).Void() &&
			json.Unmarshal(f.Form, &form) == nil && form.Community == community {
			return true, nil
		}
		later = later || f.Number == number
	}

	return false, err
}
