package access

import (
	"context"
	"errors"
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// OfficersOf are the posts of the three that stand for an area; without a day all that ever did.
func (dir *Directory) OfficersOf(ctx context.Context, area, day string) ([]record.Post, error) {
	posts, err := dir.Reader.Officers(ctx, day, procedure.Separated()...)
	if err != nil {
		return nil, err
	}
	units, err := dir.Units(ctx)
	return slices.DeleteFunc(posts, func(p record.Post) bool { return !strings.HasPrefix(area, record.AreaOf(units[p.Unit])) }), err
}

// DutiesSeparated tells whether the three posts have been given in an area, to whom and when ever. Whoever ends the others' posts does not get back to
// deciding alone.
func (dir *Directory) DutiesSeparated(ctx context.Context, area string) (bool, error) {
	ever, err := dir.OfficersOf(ctx, area, "")
	for _, role := range procedure.Separated() {
		if !slices.ContainsFunc(ever, func(p record.Post) bool { return p.Role == role }) {
			return false, err
		}
	}
	return true, err
}

// RequireCityAdmin refuses a district's administrator what all districts share, once the city has an administrator.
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
			return procedure.Errorf(procedure.Forbidden, "admin.city", "工作日历、通知模板和登录规则是各区共用的，由%s的系统管理员修改。", p.UnitName)
		}
	}
	return nil
}

// GovernedUnit finds a unit of the area of the session's administrator. Any other does not exist for him. It is read anew: another server,
// or a command, may have made it just now.
func (dir *Directory) GovernedUnit(ctx context.Context, code string) (record.Unit, error) {
	u, err := dir.Reader.Unit(ctx, code)
	if refusal := (*procedure.Error)(nil); err != nil && !errors.As(err, &refusal) {
		return u, err
	}
	if err != nil || !InArea(u, From(ctx).Area) {
		return u, procedure.Errorf(procedure.NotFound, "unit.not_found", "没有代码为 %s 的单位，或者它不归您管。", code)
	}
	return u, nil
}

// RequireInUse refuses something new for a unit that is out of use.
func RequireInUse(u record.Unit) error {
	if u.Disabled {
		return procedure.Errorf(procedure.Conflict, "unit.disabled", "「%s」已停用，不再接收新的办件、待办和任职。", u.Name)
	}
	return nil
}

// BelowAny tells whether a path lies at or under one of some.
func BelowAny(path string, of []string) bool {
	return slices.ContainsFunc(of, func(p string) bool { return p != "" && strings.HasPrefix(path, p) })
}

// InArea tells whether a unit lies in an area.
func InArea(u record.Unit, area string) bool { return u.Path != "" && strings.HasPrefix(u.Path, area) }

// DistrictOf is the district a unit belongs to; a district belongs to itself.
func DistrictOf(code string, units map[string]record.Unit) string {
	u, ok := units[code]
	switch {
	case !ok:
		return ""
	case u.Level == procedure.District:
		return u.Code
	}
	return u.District
}

// Everything is the scope of what is public.
var Everything = record.Scope{{Everything: true}}
