package app

import (
	"context"
	"slices"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/elections"
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/purchases"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/stores"
)

// intakeReader gives intakes read access to the database. An intake is the code of a procedure that validates the form
// of a new case. intakeReader implements catalog.Reads.
type intakeReader struct {
	*stores.Reader
	numbers map[string]string // the local numbers of election notices

	// Each feature sets its parts when it is built.
	polls.Votes
	elections.Electorates
	purchases.Books
	purchases.Offers
}

func newIntakeReader(cfg config.Config, r *stores.Reader) *intakeReader {
	numbers, _ := catalog.NoticeNumbers(cfg.NoticeNumbers) // the setting was checked when the program started
	return &intakeReader{Reader: r, numbers: numbers}
}

// NoticeNumbers returns the serial numbers that this locality prints on its election notices, as the
// settings give them.
func (r *intakeReader) NoticeNumbers() map[string]string { return r.numbers }

// UnitsAt returns the codes of a district's enabled units of one level.
func (r *intakeReader) UnitsAt(ctx context.Context, district string, level procedure.Level) ([]string, error) {
	all, err := r.Units(ctx)
	return unitsAt(all, district, level), err
}

// unitsAt returns the codes of a district's enabled units of one level. If district is the code of a formerly
// stand-alone street, it uses the district that this street has joined.
func unitsAt(all []record.Unit, district string, level procedure.Level) []string {
	if i := slices.IndexFunc(all, func(u record.Unit) bool { return u.Code == district && u.Joined }); i >= 0 {
		district = all[i].District // a street filed the case while it was its own district
	}
	codes := []string{}
	for _, u := range all {
		if !u.Disabled && u.Level == level && u.District == district {
			codes = append(codes, u.Code)
		}
	}
	return codes
}

// CommunitiesOf returns the codes of the enabled communities of a street, or of the street into which it was merged.
func (r intakeReader) CommunitiesOf(ctx context.Context, street string) ([]string, error) {
	all, err := r.Units(ctx)
	return communitiesOf(all, street), err
}

// communitiesOf returns the codes of the enabled communities of a street, or of the street into which it was merged.
func communitiesOf(all []record.Unit, street string) []string {
	street = record.TreeOf(all).Successors([]string{street})[0]
	return slicex.FilterMap(all, func(u record.Unit) (string, bool) {
		return u.Code, !u.Disabled && u.Level == procedure.Community && u.Parent == street
	})
}

// MergedInto returns the codes of the units that were merged into unit.
func (r *intakeReader) MergedInto(ctx context.Context, unit string) ([]string, error) {
	all, err := r.Units(ctx)
	codes := slicex.FilterMap(all, func(u record.Unit) (string, bool) {
		return u.Code, unit != "" && u.MergedInto == unit
	})
	return codes, err
}

// Successors returns the codes with each merged unit replaced by the unit into which it was merged, without duplicates.
func (r *intakeReader) Successors(ctx context.Context, codes ...string) ([]string, error) {
	all, err := r.Units(ctx)
	return record.TreeOf(all).Successors(codes), err
}

// UnitNames returns the name of each unit, or its code if the unit is unknown.
func (r *intakeReader) UnitNames(ctx context.Context, codes ...string) ([]string, error) {
	all, err := r.Units(ctx)
	names := slices.Clone(codes)
	for i, code := range codes {
		if n := slices.IndexFunc(all, func(u record.Unit) bool { return u.Code == code }); n >= 0 {
			names[i] = all[n].Name
		}
	}
	return names, err
}

// CurrentList returns the list of community work that is in force in a district, or an empty list if there is none.
func (r *intakeReader) CurrentList(ctx context.Context, district string) (procedure.List, error) {
	owner, err := r.ListOwner(ctx, district)
	if err != nil {
		return procedure.List{}, err
	}
	v, err := r.List(ctx, owner, "")
	if procedure.IsNotFound(err) {
		err = nil
	}
	return procedure.List{IsImported: v.HasImportedItems(), Items: v.Items}, err
}

// Filed returns the state, form and number of reapplications of a case, or nil if there is no such case. It
// checks no permission.
func (r *intakeReader) Filed(ctx context.Context, number string) (*procedure.Filed, error) {
	c, err := r.Case(ctx, record.Scope{{Everything: true}}, number)
	if procedure.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	unit, err := r.Unit(ctx, c.Unit) // its district may have changed since the filing
	if err != nil {
		return nil, err
	}

	f := &procedure.Filed{
		Number:   c.Number,
		Kind:     c.Kind,
		District: unit.District,
		Unit:     c.Unit,
		UnitName: c.UnitName,
		State:    c.State,
	}
	if f.Followers, err = r.CountReapplications(ctx, number); err != nil {
		return nil, err
	}

	f.Form, err = r.CaseForm(ctx, number)
	return f, err
}
