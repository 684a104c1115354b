package committee

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"gongzhi/internal/procedure"
)

// ListDeparted returns the members whose departure from a community's committee, such as a resignation, has been
// published since a given time. It also works for a committee that was not elected on this platform.
func ListDeparted(
	ctx context.Context, cases procedure.Cases, community string, since time.Time,
) (names []string, err error) {
	departures, err := ClaimAndListCases(ctx, cases, community, Departure)
	if err != nil {
		return nil, err
	}

	for _, f := range departures {
		var asked form
		if err := json.Unmarshal(f.Form, &asked); err != nil {
			return nil, fmt.Errorf("the form of %s: %w", f.Number, err)
		}
		s, err := procedure.ReadState(ctx, cases, f.Number, Fold)
		if err != nil {
			return nil, err
		}
		if !s.ChangePublished.Before(since) {
			names = append(names, asked.Name)
		}
	}

	return names, nil
}
