package peoplestore

import (
	"context"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/unittable"
)

// This file resolves the assignment rules ("seats") that name an office, which is a section within a unit. If nobody
// works in that office, the unit's head gets the task.

// officeHolders returns the office of a seat in each unit, or the unit's head where that office has nobody.
func (r *Reader) officeHolders(
	ctx context.Context, q record.HolderQuery, units []unittable.Row,
) (holders []procedure.Holder, _ error) {
	for _, u := range units {
		office := procedure.OfficeRole(procedure.Level(u.Level), q.Seat.Role.Title())
		h := procedure.Holder{Unit: u.Code, UnitName: u.Name}.InRole(office)
		manned, err := r.Manned(ctx, h, q.Day)
		if err != nil {
			return nil, err
		}
		if !manned {
			h = h.HeadOfUnit()
		}
		holders = append(holders, h)
	}
	return holders, nil
}

// carries returns the SQL condition that a row of the table posts carries a role, as record.Post.Carries does. role is
// an SQL expression.
func carries(role string) string {
	written := "posts.office"
	for _, space := range procedure.OfficeSpaces {
		written = "replace(" + written + ", '" + string(space) + "', '')"
	}
	name := role
	for _, level := range procedure.OwnLevels() {
		name = "replace(" + name + ", '" + string(procedure.OfficeRole(level, "")) + "', '')"
	}
	unasked := slicex.FilterMap(procedure.GrantableRoles(), func(r procedure.Role) (string, bool) {
		return "'" + string(r) + "'", !record.CanBeAsked(r)
	})
	return "(posts.role = " + role + " OR " + role + " LIKE 'office.%' AND posts.role NOT IN (" +
		strings.Join(unasked, ", ") + ")" + " AND " + written + " IN (" + name + ", " + name + " || '公室'))"
}
