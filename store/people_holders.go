package store

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// Holders finds the units that hold a seat of a case, in order of their codes. Nobody need hold the post on the day:
// a seat without a person is an incident for the case, never a reason to pass the unit over. In a district the units
// in use that have such a post are meant, unless the seat says EveryUnit; everywhere else the units are given, and are returned even
// without one.
func (r *Reader) Holders(ctx context.Context, q record.HolderQuery) ([]procedure.Holder, error) {
	if q.Seat.Role == procedure.Service {
		return r.serviceHolders(ctx, q)
	}
	units, err := r.seatUnits(ctx, q)
	if err != nil || len(units) == 0 {
		return nil, err
	}
	units = oncePerSuccessor(units)
	var named postRow
	err = r.db.Read(ctx).Select("role_name, custom").Where("role = ?", string(q.Seat.Role)).Order("id").Limit(1).Find(&named).Error
	if err != nil {
		return nil, fmt.Errorf("read the name of the post: %w", err)
	}
	if named.Custom != "" { // a task goes to the duty, whatever its holders are called
		named.RoleName = q.Seat.Role.Title()
	}
	if q.Seat.Role.Own() {
		if named.RoleName, err = r.ownTitle(ctx, q.Seat.Role, units[0]); err != nil {
			return nil, err
		}
	}
	holders := make([]procedure.Holder, len(units))
	for i, u := range units {
		holders[i] = procedure.Holder{Unit: u.Code, UnitName: u.Name, Role: q.Seat.Role, RoleName: named.RoleName}
	}
	return r.byName(ctx, q, holders)
}

// oncePerSuccessor leaves out a merged unit whose successor is asked already, for itself or for another unit that was merged into it.
func oncePerSuccessor(units []unitRow) []unitRow {
	asked := map[string]bool{}
	for _, u := range units {
		asked[u.Code] = true
	}
	return slices.DeleteFunc(units, func(u unitRow) bool {
		if u.MergedInto == "" {
			return false
		}
		again := asked[u.MergedInto]
		asked[u.MergedInto] = true
		return again
	})
}

func (r *Reader) seatUnits(ctx context.Context, q record.HolderQuery) ([]unitRow, error) {
	switch q.Seat.Where {
	case procedure.AtInitiator:
		return r.unitsBy(ctx, []string{q.InitiatorUnit})
	case procedure.AtTarget:
		return r.unitsBy(ctx, []string{q.Target})
	case procedure.AtCommunities:
		return r.unitsBy(ctx, q.Communities)
	case procedure.AtStreets:
		return r.streets(ctx, q.Communities)
	case procedure.AtDistrict:
		return r.unitsWithPost(ctx, q)
	case procedure.AtNamed:
		return r.successors(ctx, q.Seat.Units.Codes())
	}
	return nil, db.Invalid(CodeSeat, "岗位所在 %.40q 无效", q.Seat.Where)
}

// unitsBy finds units by their codes; one that does not exist is refused rather than passed over.
func (r *Reader) unitsBy(ctx context.Context, codes []string) ([]unitRow, error) {
	var rows []unitRow
	if err := r.db.Read(ctx).Where("code IN ?", codes).Order("code").Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read units: %w", err)
	}
	for _, code := range codes {
		if !slices.ContainsFunc(rows, func(u unitRow) bool { return u.Code == code }) {
			return nil, db.Invalid(CodeUnit, "单位 %.40q 不存在", code)
		}
	}
	return rows, nil
}

// streets finds the streets (街道) above communities.
func (r *Reader) streets(ctx context.Context, communities []string) ([]unitRow, error) {
	below, err := r.unitsBy(ctx, communities)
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
	var rows []unitRow
	err = r.db.Read(ctx).Where("code IN ? AND level = ?", above, string(procedure.Street)).Order("code").Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read streets: %w", err)
	}
	return rows, nil
}

// unitsWithPost finds the units of a case's district that have a post. With Seat.EveryUnit it also finds the other units of that level.
func (r *Reader) unitsWithPost(ctx context.Context, q record.HolderQuery) ([]unitRow, error) {
	district, err := r.Unit(ctx, q.District)
	if err == nil && district.Joined {
		district, err = r.Unit(ctx, district.District)
	}
	if err != nil {
		return nil, err
	}
	tx := r.db.Read(ctx)
	posts := fresh(tx).Table("posts").Select("unit").Where("role = ?", string(q.Seat.Role))
	asked := fresh(tx).Where("code IN (?)", posts)
	if q.Seat.EveryUnit {
		asked = asked.Or("level = ?", string(q.Seat.Role.Level()))
	}
	var rows []unitRow
	err = tx.Where(asked).Where("code IN (?)", subtree(tx, district.Path)).Where("disabled = ?", false).
		Order("code").Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the units of the district: %w", err)
	}
	return r.afterJoining(ctx, q, district, rows)
}

// Manned reports whether somebody can act for a holder on a civil day: an active account holds the post, and is the named one if the
// holder names a person.
func (r *Reader) Manned(ctx context.Context, h procedure.Holder, day string) (bool, error) {
	people, err := r.Incumbents(ctx, h, day)
	return len(people) > 0, err
}
