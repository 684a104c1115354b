package store

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	core "gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// rulingRow is what the tables cases and filings say of a ruling.
type rulingRow struct {
	Number, Kind, State string
	FiledForm           string // empty: the filing is lost
	ChangedAt           int64
	GivenUp             bool
}

// Rulings returns every complaint, annulment and postponement, the oldest first. They are rare, so each is read
// from its event log. One that cannot be read is returned with its Damage. If it is in doubt and not even its election
// is known, it is an error until it is left out, since it may have voided any election.
func (r *Reader) Rulings(ctx context.Context) (elections.Rulings, error) {
	return r.listRulings(ctx, db.Where("TRUE"), nil)
}

// RulingsIn implements elections.RulingReader.
func (r *Reader) RulingsIn(ctx context.Context, community string) (elections.Rulings, error) {
	submitted, err := r.core.Mentioning(ctx, community, elections.RulingKinds()...)
	if err != nil {
		return nil, err
	}

	numbers := slicex.Map(submitted, func(f procedure.Filed) string { return f.Number })
	which := db.Either([]db.Condition{core.MayName(community), db.Where("cases.number IN ?", numbers)})
	all, err := r.listRulings(ctx, which, submitted)
	if err != nil {
		return nil, err
	}

	all = all.In(community)
	return all, damage.Skip(ctx, all.CheckReadable())
}

// listRulings reads the rulings whose cases meet a condition. submitted are rulings with the forms that are not yet
// applied: these replace the stored forms, and a ruling that has no case yet comes last.
func (r *Reader) listRulings(
	ctx context.Context, which db.Condition, submitted []procedure.Filed,
) (all elections.Rulings, err error) {
	var rows []rulingRow
	err = r.db.Read(ctx).Table("cases").
		Select("number, kind, state, changed_at, COALESCE(form, '') AS filed_form, "+core.IsGivenUp+" AS given_up").
		Joins("LEFT JOIN filings ON filings.case_number = cases.number").
		Where("kind IN ?", elections.RulingKinds()).Where(which.SQL(), which.Args()...).
		Order("started_at, number").
		Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the rulings: %w", err)
	}

	for _, row := range rows {
		if past, is := procedure.PastOf(ctx, row.Number); is && len(past.Events) == 0 {
			continue
		}

		form := slicex.First(submitted, func(f procedure.Filed) bool { return f.Number == row.Number }).Form
		ruling, err := r.readRuling(ctx, row.filed(form))
		if damage.Is(err) {
			ruling, err = r.describeUnreadable(ctx, row, err)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, ruling)
	}

	unstarted := slicex.Filter(submitted, func(f procedure.Filed) bool {
		return !slices.ContainsFunc(rows, func(row rulingRow) bool { return row.Number == f.Number })
	})
	more, err := db.Convert(unstarted, func(f procedure.Filed) (elections.Ruling, error) {
		return elections.ReadRuling(f, nil)
	})
	return append(all, more...), err
}

func (row rulingRow) filed(form []byte) procedure.Filed {
	return procedure.Filed{
		Number: row.Number,
		Kind:   procedure.Kind(row.Kind),
		State:  procedure.CaseState(row.State),
		Form:   form,
	}
}

// readRuling reads the events of a case, and its form unless filed has it, and returns its ruling.
func (r *Reader) readRuling(ctx context.Context, filed procedure.Filed) (ruling elections.Ruling, err error) {
	if filed.Form == nil {
		if filed.Form, err = r.core.CaseForm(ctx, filed.Number); err != nil {
			return ruling, err
		}
	}
	events, err := r.core.WholeEvents(ctx, filed.Number)
	if err != nil {
		return ruling, err
	}

	ruling, err = elections.ReadRuling(filed, events)
	return ruling, damage.Of(filed.Number, err)
}

// describeUnreadable finds what an unreadable ruling is about: in its filed form, and in the rows that were derived
// from it. It notes the case, unless that is given up and no election lacks its mark.
func (r *Reader) describeUnreadable(ctx context.Context, row rulingRow, cause error) (elections.Ruling, error) {
	events, err := r.core.WholeEvents(ctx, row.Number)
	if err != nil && !damage.Is(err) {
		return elections.Ruling{}, err
	}
	kase, err := r.core.Case(ctx, record.Scope{{Everything: true}}, row.Number)
	if err != nil && !damage.Is(err) {
		return elections.Ruling{}, err
	}

	filed := row.filed([]byte(row.FiledForm))
	ruling := elections.ReadDamagedRuling(filed, events, cause)
	if ruling.Kind != elections.Postponement {
		ruling.Election = cmp.Or(ruling.Election, kase.Parent)
	}
	named, err := r.listNamedCommunities(ctx, row.Number, ruling.Election)
	if err != nil {
		return elections.Ruling{}, err
	}
	ruling.Communities = append(ruling.Communities, named...)

	isFiledAgain := filed.State.Open() && row.FiledForm == ""
	ruling.IsLeftOut = ruling.IsLeftOut || row.GivenUp || isFiledAgain
	if !filed.State.Open() {
		ruling.Ended = db.Moment(row.ChangedAt)
	}

	isUnmarked := ruling.InDoubt && ruling.Election == ""
	if isUnmarked || !row.GivenUp {
		damage.Note(ctx, cause)
	}
	if isUnmarked && !ruling.IsLeftOut {
		return elections.Ruling{}, cause
	}
	return ruling, nil
}

// listNamedCommunities returns the communities that the forms of some cases named when they were last indexed.
func (r *Reader) listNamedCommunities(ctx context.Context, numbers ...string) ([]string, error) {
	return db.Gather(r.db.Read(ctx), "the communities of a case", db.ScanText,
		`SELECT DISTINCT units.code FROM case_form_units JOIN units ON units.code = case_form_units.unit
		WHERE case_form_units.case_number IN ? AND units.level = ? ORDER BY 1`, numbers, string(procedure.Community))
}
