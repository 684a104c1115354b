package peoplestore

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/unittable"
)

// This file finds who gets the tasks of a stage. A stage declares a seat, which is a rule such as "the head of the
// applicant's street". Resolving the seat gives holders: the posts (a role in a unit) or the people to be asked.

// Holders resolves a seat of a case to one holder for each unit of seatUnits, or to persons if the seat asks for them
// (see expandToPeople). A vacant post is returned too: it causes an incident, and its unit is never skipped. The role
// Service resolves to external systems. For a seat that names a leader of the filer, see leaderHolders.
func (r *Reader) Holders(ctx context.Context, q record.HolderQuery) ([]procedure.Holder, error) {
	if q.Seat.Role == procedure.Service {
		return r.systems.ServiceHolders(ctx, q)
	}
	if q.Seat.Leader != "" {
		return r.leaderHolders(ctx, q)
	}

	units, err := r.seatUnits(ctx, q)
	if err != nil || len(units) == 0 {
		return nil, err
	}
	units = dedupeMergedUnits(units)
	if q.Seat.Role.IsOffice() {
		return r.officeHolders(ctx, q, units)
	}

	var named postRow
	err = r.db.Read(ctx).Select("role_name, custom").
		Where("role = ?", string(q.Seat.Role)).
		Order("id").
		Limit(1).
		Find(&named).Error
	if err != nil {
		return nil, fmt.Errorf("read the name of the post: %w", err)
	}

	if named.Custom != "" { // a task goes to the duty, whatever its holders are called
		named.RoleName = q.Seat.Role.Title()
	}
	if q.Seat.Role.Own() {
		if named.RoleName, err = r.customPostTitle(ctx, q.Seat.Role, units[0]); err != nil {
			return nil, err
		}
	}

	holders := make([]procedure.Holder, len(units))
	for i, u := range units {
		holders[i] = procedure.Holder{Unit: u.Code, UnitName: u.Name, Role: q.Seat.Role, RoleName: named.RoleName}
	}

	return r.expandToPeople(ctx, q, holders)
}

// dedupeMergedUnits removes each merged unit whose successor is in the list already, itself or through
// another merged unit.
func dedupeMergedUnits(units []unittable.Row) []unittable.Row {
	asked := slicex.Index(units, func(u unittable.Row) (string, bool) { return u.Code, true })
	return slices.DeleteFunc(units, func(u unittable.Row) bool {
		if u.MergedInto == "" {
			return false
		}
		again := asked[u.MergedInto]
		asked[u.MergedInto] = true
		return again
	})
}

// seatUnits returns the units of a seat: for a seat in the district those of unitsWithPost, else the given ones, even
// without the post.
func (r *Reader) seatUnits(ctx context.Context, q record.HolderQuery) ([]unittable.Row, error) {
	switch q.Seat.Where {
	case procedure.AtInitiator:
		return r.initiatorUnits(ctx, q)
	case procedure.AtFiler:
		return r.requireUnits(ctx, []string{q.InitiatorUnit})
	case procedure.AtTarget:
		return r.requireUnits(ctx, []string{q.Target})
	case procedure.AtCommunities:
		return r.requireUnits(ctx, q.Communities)
	case procedure.AtStreets:
		return r.streetsAbove(ctx, q.Communities)
	case procedure.AtDistrict:
		return r.unitsWithPost(ctx, q)
	case procedure.AtNamed:
		return r.currentUnits(ctx, q.Seat.Units.Codes())
	}
	return nil, db.Invalid(store.CodeSeat, "岗位所属范围 %.40q 无效", q.Seat.Where)
}

// initiatorUnits returns the unit that has filed a case or, if that is a community and the seat is a street's
// post, its street.
func (r *Reader) initiatorUnits(ctx context.Context, q record.HolderQuery) ([]unittable.Row, error) {
	filer, err := r.requireUnits(ctx, []string{q.InitiatorUnit})
	if err != nil || filer[0].Level != string(procedure.Community) || q.Seat.Role.Level() != procedure.Street {
		return filer, err
	}
	streets, err := r.streetsAbove(ctx, []string{q.InitiatorUnit})
	if err != nil || len(streets) > 0 {
		return streets, err
	}
	return filer, nil
}

// requireUnits returns units by their codes, and refuses an unknown code.
func (r *Reader) requireUnits(ctx context.Context, codes []string) ([]unittable.Row, error) {
	var rows []unittable.Row
	if err := r.db.Read(ctx).Where("code IN ?", codes).Order("code").Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read units: %w", err)
	}
	for _, code := range codes {
		if !slices.ContainsFunc(rows, func(u unittable.Row) bool { return u.Code == code }) {
			return nil, db.Invalid(store.CodeUnit, "单位 %.40q 不存在", code)
		}
	}
	return rows, nil
}

// streetsAbove returns the streets of some communities, each once. A street among the given codes stands for itself.
func (r *Reader) streetsAbove(ctx context.Context, communities []string) ([]unittable.Row, error) {
	below, err := r.requireUnits(ctx, communities)
	if err != nil || len(below) == 0 {
		return nil, err
	}

	var above []string
	for _, u := range below {
		if u.Level == string(procedure.Street) { // the path of a merged street names its successor too
			above = append(above, u.Code)
			continue
		}
		above = append(above, strings.Split(strings.Trim(u.Path, "/"), "/")...)
	}

	var rows []unittable.Row
	result := r.db.Read(ctx).Where("code IN ? AND level = ?", above, string(procedure.Street)).Order("code").Find(&rows)
	return rows, db.ErrorOf(result, "read streets")
}

// unitsWithPost returns the district's enabled units that have ever had the seat's role and, with Seat.EveryUnit, all
// other enabled units of the role's level. It filters the result with narrowForJoinedStreets.
func (r *Reader) unitsWithPost(ctx context.Context, q record.HolderQuery) ([]unittable.Row, error) {
	district, err := r.core.Unit(ctx, q.District)
	if err == nil && district.Joined {
		district, err = r.core.Unit(ctx, district.District)
	}
	if err != nil {
		return nil, err
	}

	tx := r.db.Read(ctx)
	posts := db.Fresh(tx).Table("posts").Select("unit").Where("role = ?", string(q.Seat.Role))
	asked := db.Fresh(tx).Where("code IN (?)", posts)
	if q.Seat.EveryUnit {
		asked = asked.Or("level = ?", string(q.Seat.Role.Level()))
	}

	var rows []unittable.Row
	err = tx.Where(asked).Where("code IN (?)", unittable.UnderPath(tx, district.Path)).Where("disabled = ?", false).
		Order("code").Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the units of the district: %w", err)
	}

	return r.narrowForJoinedStreets(ctx, q, district, rows)
}

// Manned reports whether an enabled user holds the post of h on a civil day. If h names a person, that
// user must be the one.
func (r *Reader) Manned(ctx context.Context, h procedure.Holder, day string) (bool, error) {
	people, err := r.Incumbents(ctx, h, day)
	return len(people) > 0, err
}

// IsInTerm reports whether the unit of h has its post on a civil day, whether or not an enabled user holds it.
func (r *Reader) IsInTerm(ctx context.Context, h procedure.Holder, day string) (bool, error) {
	var count int64
	holds := Confers("held.u", "held.r", "held.p")
	err := r.db.Read(ctx).Raw(`SELECT count(*) FROM `+givenHolder+` JOIN posts ON `+holds+`
		WHERE from_day <= ? AND (to_day = '' OR to_day >= ?)`,
		h.Unit, string(h.Role), h.User, day, day).Scan(&count).Error
	if err != nil {
		return false, fmt.Errorf("read the term of a post: %w", err)
	}
	return count > 0, nil
}

// narrowForJoinedStreets filters rows, the units with a seat's role, where formerly standalone streets have joined
// the district. A case filed before its street joined keeps that street's units. A district role counts in a joined
// street only while somebody holds it; the case's own street is preferred, then the district's units, then the
// other joined streets.
func (r *Reader) narrowForJoinedStreets(
	ctx context.Context, q record.HolderQuery, district record.Unit, rows []unittable.Row,
) ([]unittable.Row, error) {
	var joined []unittable.Row
	if err := r.db.Read(ctx).Where("district = ? AND joined = ?", district.Code, true).Find(&joined).Error; err != nil {
		return nil, fmt.Errorf("read the streets that have joined: %w", err)
	}

	duty := q.Seat.Role.IsDistrictRole()
	if len(joined) == 0 || (!duty && q.District == district.Code) {
		return rows, nil
	}

	var own, districts, others []unittable.Row
	for _, u := range rows {
		i := slices.IndexFunc(joined, func(street unittable.Row) bool { return strings.HasPrefix(u.Path, street.Path) })
		if i < 0 {
			districts = append(districts, u)
			continue
		}
		manned, err := r.Manned(ctx, procedure.Holder{Unit: u.Code, Role: q.Seat.Role}, q.Day)
		switch {
		case err != nil:
			return nil, err
		case duty && !manned:
		case joined[i].Code == q.District:
			own = append(own, u)
		default:
			others = append(others, u)
		}
	}

	switch {
	case len(own) > 0 || !duty:
		return own, nil
	case len(districts) > 0:
		return districts, nil
	}

	return others, nil
}
