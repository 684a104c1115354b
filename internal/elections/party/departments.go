package party

import (
	"context"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

// This file finds the departments that can vet candidates on the platform: those in which somebody holds the post.

const departmentsField = "departments"

// offerDepartments adds to check the departments that can vet, and a warning if the form names another.
func (i intake) offerDepartments(
	ctx context.Context, check *hook.Check, f Form, district string, today calendar.Date,
) error {
	able, err := i.listVettingDepartments(ctx, district, today)
	if err != nil {
		return err
	}
	check.Offered = map[string][]string{departmentsField: able}

	vacant := slicex.Filter(f.Departments, func(unit string) bool { return !slices.Contains(able, unit) })
	if len(vacant) == 0 {
		return nil
	}
	names, err := i.UnitNames(ctx, vacant...)
	if err != nil {
		return err
	}

	found := procedure.Findings(check.Findings)
	found.Warn("party.departments", departmentsField, "%s暂无%s，无法在线联审。请取消选择，或请系统管理员安排人员",
		strings.Join(names, "、"), members.Role.Title())
	check.Findings = found
	return nil
}

// listVettingDepartments returns the codes of a district's departments that have somebody to vet. It is never nil.
func (i intake) listVettingDepartments(ctx context.Context, district string, today calendar.Date) ([]string, error) {
	all, err := i.UnitsAt(ctx, district, procedure.Department)
	if err != nil {
		return nil, err
	}

	able := []string{}
	for _, unit := range all {
		people, err := i.Incumbents(ctx, procedure.Holder{Unit: unit, Role: members.Role}, today.String())
		if err != nil {
			return nil, err
		}
		if len(people) > 0 {
			able = append(able, unit)
		}
	}
	return able, nil
}
