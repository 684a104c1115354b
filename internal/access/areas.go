package access

import (
	"context"
	"errors"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// An area is the part of the unit tree that an administrator, operator or auditor covers, written as a path prefix
// (see record.AreaOf). Different people must hold these three roles, so they are called the separated roles, and
// their holders the officers. This file finds an area's officers and keeps an administrator within the area.

// OfficersOf returns the administrator, operator and auditor posts that cover an area on a day or, if day is
// empty, that ever did.
func (dir *Directory) OfficersOf(ctx context.Context, area, day string) ([]record.Post, error) {
	posts, err := dir.Reader.Officers(ctx, day, procedure.SeparatedRoles()...)
	if err != nil {
		return nil, err
	}
	units, err := dir.Units(ctx)
	return slices.DeleteFunc(posts, func(p record.Post) bool {
		return !strings.HasPrefix(area, record.AreaOf(units[p.Unit]))
	}), err
}

// DutiesSeparated reports whether each of the three separated roles has ever been assigned in an area. Past posts
// count, so that an administrator cannot decide alone again by ending the others' posts.
func (dir *Directory) DutiesSeparated(ctx context.Context, area string) (bool, error) {
	ever, err := dir.OfficersOf(ctx, area, "")
	for _, role := range procedure.SeparatedRoles() {
		if !slices.ContainsFunc(ever, func(p record.Post) bool { return p.Role == role }) {
			return false, err
		}
	}
	return true, err
}

// RequireCityAdmin guards the settings that all districts share. It refuses a session whose active post is in a
// district, unless the city above that district has no administrator today. It does not check the session's role.
func (dir *Directory) RequireCityAdmin(ctx context.Context) error {
	if From(ctx).District == "" {
		return nil
	}

	admins, err := dir.Reader.Officers(ctx, dir.Clock.Today(), procedure.Admin)
	if err != nil {
		return err
	}
	units, err := dir.Units(ctx)
	if err != nil {
		return err
	}

	for _, p := range admins {
		if DistrictOf(p.Unit, units) == "" && strings.HasPrefix(From(ctx).Area, record.AreaOf(units[p.Unit])) {
			return procedure.Errorf(procedure.Forbidden, "admin.city",
				"工作日历、通知模板、登录规则和网站信息为各区共用，须由%s的系统管理员修改。", p.UnitName)
		}
	}

	return nil
}

// GovernedUnit returns a unit in the session's area, or unit.not_found. It bypasses the cache, since the unit
// may be brand new.
func (dir *Directory) GovernedUnit(ctx context.Context, code string) (record.Unit, error) {
	u, err := dir.Reader.Unit(ctx, code)
	if _, refused := errors.AsType[*procedure.Error](err); err != nil && !refused {
		return u, err
	}
	if err != nil || !InArea(u, From(ctx).Area) {
		return u, procedure.Errorf(procedure.NotFound, "unit.not_found", "代码为 %s 的单位不存在或不在您的管理范围内。", code)
	}
	return u, nil
}

// RequireInUse returns unit.disabled for a disabled unit, which takes no new cases, tasks or posts.
func RequireInUse(u record.Unit) error {
	if u.Disabled {
		return procedure.Conflictf("unit.disabled", "「%s」已停用，不再接收新的办件、待办和任职。", u.Name)
	}
	return nil
}

// IsBelowAny reports whether the unit path lies at or under any of the paths in of. Empty paths match nothing.
func IsBelowAny(path string, of []string) bool {
	return slices.ContainsFunc(of, func(p string) bool { return p != "" && strings.HasPrefix(path, p) })
}

// InArea reports whether a unit is in the subtree with the path area.
func InArea(u record.Unit, area string) bool { return u.Path != "" && strings.HasPrefix(u.Path, area) }

// DistrictOf returns the code of a unit's district. A district belongs to itself; an unknown unit to none.
func DistrictOf(code string, units map[string]record.Unit) string {
	u := units[code]
	if u.Level == procedure.District {
		return u.Code
	}
	return u.District
}

// Everything is the unrestricted scope, used to read public data.
var Everything = record.Scope{{Everything: true}}
