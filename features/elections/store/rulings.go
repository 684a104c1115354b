package store

import (
	"cmp"
	"context"
	"fmt"

	"gongzhi/internal/domain/damage"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
	core "gongzhi/store"
	"gongzhi/store/db"
)

// rulingRow is what the table cases says of a ruling.
type rulingRow struct {
	Number, Kind, State string
	GivenUp             bool
}

// Rulings returns every complaint, annulment and postponement, the oldest first. They are rare, so each is read
// from its event log. One that cannot be read is noted and returned with its Damage. If not even its election is known,
// it is an error until it is left out, since it may have voided any election.
func (r *Reader) Rulings(ctx context.Context) (electing.Rulings, error) {
	var rows []rulingRow
	err := r.db.Read(ctx).Table("cases").
		Select("number, kind, state, "+core.IsGivenUp+" AS given_up").
		Where("kind IN ?", electing.RulingKinds()).
		Order("started_at, number").
		Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the rulings: %w", err)
	}

	return db.Convert(rows, func(row rulingRow) (electing.Ruling, error) {
		ruling, err := r.readRuling(ctx, row.filed())
		if damage.Is(err) {
			return r.describeUnreadable(ctx, row, err)
		}
		return ruling, err
	})
}

func (row rulingRow) filed() procedure.Filed {
	return procedure.Filed{Number: row.Number, Kind: procedure.Kind(row.Kind), State: procedure.CaseState(row.State)}
}

// readRuling reads the form and the events of a case, and returns its ruling.
func (r *Reader) readRuling(ctx context.Context, filed procedure.Filed) (ruling electing.Ruling, err error) {
	if filed.Form, err = r.core.CaseForm(ctx, filed.Number); err != nil {
		return ruling, err
	}
	events, err := r.core.WholeEvents(ctx, filed.Number)
	if err != nil {
		return ruling, err
	}

	ruling, err = electing.ReadRuling(filed, events)
	return ruling, damage.Of(filed.Number, err)
}

// describeUnreadable notes a ruling that cannot be read, and finds what it is about: in its form, or else in the rows
// that were derived from it.
func (r *Reader) describeUnreadable(ctx context.Context, row rulingRow, cause error) (electing.Ruling, error) {
	damage.Note(ctx, cause)

	filed := row.filed()
	form, err := r.core.CaseForm(ctx, row.Number)
	if err != nil && !damage.Is(err) {
		return electing.Ruling{}, err
	}
	filed.Form = form
	ruling, _ := electing.ReadRuling(filed, nil) // the zero value if the form is damaged
	ruling.Case, ruling.Kind = filed.Number, filed.Kind

	kase, err := r.core.Case(ctx, record.Scope{{Everything: true}}, row.Number)
	if err != nil && !damage.Is(err) {
		return electing.Ruling{}, err
	}
	if ruling.Kind != electing.Postponement {
		ruling.Election = cmp.Or(ruling.Election, kase.Parent)
	}
	if len(ruling.Communities) == 0 {
		if ruling.Communities, err = r.listNamedCommunities(ctx, row.Number, ruling.Election); err != nil {
			return electing.Ruling{}, err
		}
	}

	ruling = ruling.Unreadable(cause)
	isFiledAgain := filed.State.Open() && procedure.IsNotFound(cause)
	ruling.IsLeftOut = row.GivenUp || isFiledAgain
	if ruling.MarksResult() && ruling.Election == "" && !ruling.IsLeftOut {
		return electing.Ruling{}, cause
	}
	return ruling, nil
}

// listNamedCommunities returns the communities that the forms of some cases named when they were last indexed.
func (r *Reader) listNamedCommunities(ctx context.Context, numbers ...string) ([]string, error) {
	return db.Gather(r.db.Read(ctx), "the communities of a case", db.ScanText,
		`SELECT DISTINCT units.code FROM case_form_units JOIN units ON units.code = case_form_units.unit
		WHERE case_form_units.case_number IN ? AND units.level = ? ORDER BY 1`, numbers, string(procedure.Community))
}
