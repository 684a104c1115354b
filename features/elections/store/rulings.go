package store

import (
	"context"
	"fmt"

	"gongzhi/internal/domain/damage"
	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
	core "gongzhi/store"
)

// Rulings returns every complaint, annulment and postponement, the oldest first. They are rare, so each is read
// from its event log. One that cannot be read is an error until it is given up, since an election that it has voided
// would be shown as valid.
func (r *Reader) Rulings(ctx context.Context) (electing.Rulings, error) {
	var rows []struct {
		Number, Kind, State string
		GivenUp             bool
	}
	err := r.db.Read(ctx).Table("cases").
		Select("number, kind, state, "+core.IsGivenUp+" AS given_up").
		Where("kind IN ?", electing.RulingKinds()).
		Order("started_at, number").
		Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the rulings: %w", err)
	}

	all := make(electing.Rulings, 0, len(rows))
	for _, row := range rows {
		ruling, err := r.readRuling(ctx, procedure.Filed{
			Number: row.Number,
			Kind:   procedure.Kind(row.Kind),
			State:  procedure.CaseState(row.State),
		})
		switch {
		case err == nil:
			all = append(all, ruling)
		case row.GivenUp && damage.Is(err):
			damage.Note(ctx, err)
		default:
			return nil, err
		}
	}

	return all, nil
}

// readRuling reads the form and the events of a case, and returns its ruling.
func (r *Reader) readRuling(ctx context.Context, filed procedure.Filed) (ruling electing.Ruling, err error) {
	if filed.Form, err = r.core.CaseForm(ctx, filed.Number); err != nil {
		return ruling, err
	}
	events, err := r.core.Events(ctx, filed.Number, 0, 0)
	if err != nil {
		return ruling, err
	}

	ruling, err = electing.ReadRuling(filed, events)
	return ruling, damage.Of(filed.Number, err)
}
