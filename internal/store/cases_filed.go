package store

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/projection"
)

// This file implements the case lists of procedure.Cases. Each list combines the stored cases with the new cases and
// corrections that have been submitted but that no workflow has processed yet.

// Running returns a district's open cases and pending filings of one kind. It includes those that a unit filed before
// it joined the district.
func (r *Reader) Running(ctx context.Context, district string, kind procedure.Kind) ([]procedure.Filed, error) {
	return r.listFiled(ctx, []procedure.Kind{kind}, runningInDistrict(district, kind), func(f procedure.Filed) bool {
		return f.District == district
	})
}

// Concerning returns the cases of some kinds that a unit has filed or held a task or a copy in, ended ones
// too, oldest first.
func (r *Reader) Concerning(ctx context.Context, unit string, kinds ...procedure.Kind) ([]procedure.Filed, error) {
	held := ofKinds(kinds).And(
		db.Where("EXISTS (SELECT 1 FROM case_holders AS h WHERE h.case_number = cases.number AND h.unit = ?)", unit),
	)
	return r.listFiled(ctx, kinds, held, func(f procedure.Filed) bool { return f.Unit == unit })
}

// Mentioning returns the cases of kinds whose filed form contains the code unit, oldest first, and then such pending
// filings. A case counts only if it was filed by that unit, by its present or a former parent, or by a district
// government office (区政府办).
func (r *Reader) Mentioning(ctx context.Context, unit string, kinds ...procedure.Kind) ([]procedure.Filed, error) {
	u, err := r.Unit(ctx, unit)
	if err != nil && procedure.AsError(err) == nil { // an unknown unit has no parent
		return nil, err
	}
	quoted := `"` + unit + `"`
	filer := db.Where("(cases.unit IN ? OR cases.unit IN (SELECT posts.unit FROM posts WHERE posts.role = ?))",
		append(u.Parents(), unit), string(procedure.GovernmentOffice))
	named := db.Either([]db.Condition{
		db.Where("filings.form LIKE ?", jsonlike.FormNamesUnit(unit)),
		db.Where("filings.form IS NULL").And(MayName(unit)),
	})
	return r.listFiled(ctx, kinds, ofKinds(kinds).And(filer).And(named), func(f procedure.Filed) bool {
		return bytes.Contains(f.Form, []byte(quoted))
	})
}

// MayName selects the cases whose form names a unit by the index of forms, and those of which the index has no unit.
func MayName(unit string) db.Condition {
	const indexed = "SELECT 1 FROM case_form_units AS named WHERE named.case_number = cases.number"
	return db.Where("(EXISTS ("+indexed+" AND named.unit = ?) OR NOT EXISTS ("+indexed+"))", unit)
}

// ofKinds selects the cases of some kinds. It names the open and the closed ones, because each have their
// own index by kind.
func ofKinds(kinds []procedure.Kind) db.Condition {
	return db.Where("(cases.kind IN ? AND cases.open = TRUE OR cases.kind IN ? AND cases.open = FALSE)", kinds, kinds)
}

// listFiled returns the cases that meet the condition projected, with their pending corrections applied, followed by
// the filings of some kinds that have no case yet and satisfy match.
func (r *Reader) listFiled(
	ctx context.Context, kinds []procedure.Kind, projected db.Condition, match func(procedure.Filed) bool,
) ([]procedure.Filed, error) {
	// The commands are read first: one that is applied between the two reads is then seen twice, and not missed.
	pending, err := r.PendingCommandsOfKinds(ctx, kinds)
	if err != nil {
		return nil, err
	}

	list, err := r.listProjected(ctx, projected)
	if err != nil {
		return nil, err
	}

	for _, c := range pending {
		i := slices.IndexFunc(list, func(f procedure.Filed) bool { return f.Number == c.Case })
		switch {
		case i < 0 && c.Filing != nil && slices.Contains(kinds, c.Filing.Kind):
			filed, err := r.readPendingFiling(ctx, c)
			if err != nil {
				return nil, err
			}
			if match(filed) {
				list = append(list, filed)
			}
		case i >= 0 && c.Amended != nil && procedure.FormCommand(ctx, c.Case) == "":
			// Apply the pending form, unless ctx already names a command of this case, as it does when an activity
			// reads its own case.
			corrected := procedure.AsOf{Case: c.Case, Command: c.ID}
			if list[i].Form, err = r.CaseForm(corrected.Context(ctx), c.Case); err != nil {
				return nil, err
			}
		}
	}

	return list, nil
}

// PendingCommandsOfKinds returns the pending corrections of the cases of some kinds, and the filings that have no case
// yet, oldest first. It may return other commands too.
func (r *Reader) PendingCommandsOfKinds(ctx context.Context, kinds []procedure.Kind) ([]record.Command, error) {
	ofKind := []db.Condition{db.Where("(cases.kind IN ? AND commands.body LIKE ?)", kinds, jsonlike.CommandAmends())}
	for _, kind := range kinds {
		ofKind = append(ofKind,
			db.Where("(cases.number IS NULL AND commands.body LIKE ?)", jsonlike.CommandFiles(kind)))
	}
	c := db.Where("commands.state = 'pending'").And(db.Either(ofKind))
	var bodies []string
	err := r.db.Read(ctx).Table("commands").Joins("LEFT JOIN cases ON cases.number = commands.case_number").
		Where(c.SQL(), c.Args()...).Order("commands.stored, commands.id").Pluck("commands.body", &bodies).Error
	if err != nil {
		return nil, fmt.Errorf("read pending commands: %w", err)
	}
	return db.Convert(bodies, db.Decode[record.Command])
}

// readPendingFiling describes the filing command c, whose workflow has not started yet, as a running
// case with its form.
func (r *Reader) readPendingFiling(ctx context.Context, c record.Command) (procedure.Filed, error) {
	unit, err := r.Unit(ctx, c.Filing.Initiator.Unit)
	if err != nil && !procedure.IsNotFound(err) {
		return procedure.Filed{}, err
	}
	form, err := r.CaseForm(ctx, c.Case)
	return procedure.Filed{
		Number:   c.Case,
		Kind:     c.Filing.Kind,
		District: unit.District,
		Unit:     unit.Code,
		UnitName: unit.Name,
		State:    procedure.Running,
		Form:     form,
	}, err
}

// listProjected returns the projected cases that meet a condition, each with its current form, oldest first. It
// leaves out those that have been given up, and open ones whose filing is lost, which are filed again.
func (r *Reader) listProjected(ctx context.Context, which db.Condition) ([]procedure.Filed, error) {
	var rows []struct{ Number, Kind, District, Unit, State, UnitName, Form, Body string }
	err := r.db.Read(ctx).Table("cases").
		Select("cases.number, cases.kind, units.district, cases.unit, cases.state, units.name AS unit_name, COALESCE(filings.form, '') AS form, cases.body").
		Joins("LEFT JOIN filings ON filings.case_number = cases.number").Joins("JOIN units ON units.code = cases.unit").
		Where(which.SQL(), which.Args()...).Where("NOT " + IsGivenUp).
		Where("(filings.form IS NOT NULL OR NOT cases.open)").
		Order("cases.started_at, cases.number").Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read applications: %w", err)
	}

	list := make([]procedure.Filed, 0, len(rows))
	for _, row := range rows {
		filed := procedure.Filed{
			Number:   row.Number,
			Kind:     procedure.Kind(row.Kind),
			District: row.District,
			Unit:     row.Unit,
			UnitName: row.UnitName,
			State:    procedure.CaseState(row.State),
			Form:     json.RawMessage(row.Form),
		}

		// of a CaseDoc, which takes much longer to decode
		c, err := projection.DecodeOfCase[struct{ Amended []int64 }](row.Number, row.Body)
		_, isPast := procedure.PastOf(ctx, row.Number)
		isWhole := row.Form != "" && !IsBrokenJSON(filed.Form)
		isAsFiled := isWhole && len(c.Amended) == 0 && !hasEncryptedFields(filed.Form) && !isPast
		if err == nil && !isAsFiled {
			filed.Form, err = r.CaseForm(ctx, row.Number)
		}

		if err == nil {
			list = append(list, filed)
		} else if damage.Skip(ctx, err) != nil {
			return nil, err
		}
	}

	return slices.DeleteFunc(list, func(f procedure.Filed) bool {
		past, is := procedure.PastOf(ctx, f.Number)
		return is && len(past.Events) == 0
	}), nil
}
