package store

import (
	"context"
	"fmt"

	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
)

// Rulings returns every complaint, annulment and postponement, the oldest first. They are rare, so each is read
// from its event log.
func (r *Reader) Rulings(ctx context.Context) (electing.Rulings, error) {
	var rows []struct{ Number, Kind, State string }
	err := r.db.Read(ctx).Table("cases").
		Select("number, kind, state").
		Where("kind IN ?", electing.RulingKinds()).
		Order("started_at, number").
		Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the rulings: %w", err)
	}

	all := make(electing.Rulings, len(rows))
	for i, row := range rows {
		current, err := r.core.CaseForm(ctx, row.Number)
		if err != nil {
			return nil, err
		}
		events, err := r.core.Events(ctx, row.Number, 0, 0)
		if err != nil {
			return nil, err
		}
		filed := procedure.Filed{
			Number: row.Number,
			Kind:   procedure.Kind(row.Kind),
			State:  procedure.CaseState(row.State),
			Form:   current,
		}
		if all[i], err = electing.ReadRuling(filed, events); err != nil {
			return nil, err
		}
	}

	return all, nil
}
