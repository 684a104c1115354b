package admin

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// UnitView is a unit with its name as entered, and a label that tells it from a unit of the same name.
type UnitView struct {
	record.Unit
	Label string `json:"label,omitempty" doc:"the name to show, where its district has a namesake"`
}

func (s *Service) listUnits(ctx context.Context, _ *rest.None) (*rest.Reply[[]UnitView], error) {
	units, err := s.Reader.Units(ctx)
	views := make([]UnitView, len(units))
	for i, u := range units {
		views[i].Unit = u.Plain()
		if u.OwnName != "" {
			views[i].Label = u.Name
		}
	}
	return rest.Answer(views), err
}

// createUnit adds a unit within the administrator's area. A standalone street may also create the district
// that it will join.
func (s *Service) createUnit(ctx context.Context, in *rest.Body[NewUnit]) (*rest.Reply[record.Unit], error) {
	list, err := s.Reader.Units(ctx) // not the cache: the parent may have just been moved
	if err != nil {
		return nil, err
	}

	units := record.TreeOf(list)
	u, err := Place(in.Body, units)
	if err != nil {
		return nil, err
	}

	who := access.From(ctx)
	home := units[who.District]

	// a street founds the district that it will join
	toJoin := home.IsStandaloneStreet() && u.Level == procedure.District && u.Parent == home.Parent
	if (u.Parent != "" || who.District != "") && !access.InArea(units[u.Parent], who.Area) && !toJoin {
		return nil, procedure.Invalidf("unit.parent", "请选择您管辖范围内的上级单位。")
	}
	defer s.Access.InvalidateCache()

	return rest.Answer(u), s.People.AddUnit(ctx, u)
}

// Place returns in as an unsaved unit, with its path and district in the tree units. It refuses a code that is
// taken, a blank name, an unknown or disabled parent, a district or city inside a district, and a community
// outside any district.
func Place(in NewUnit, units map[string]record.Unit) (record.Unit, error) {
	if _, taken := units[in.Code]; taken {
		return record.Unit{}, procedure.Conflictf("unit.exists", "单位代码 %s 已被使用，请更换。", in.Code)
	}

	name, err := rest.RequireName(in.Name)
	if err != nil {
		return record.Unit{}, err
	}
	parent, known := units[in.Parent]
	if in.Parent != "" && !known {
		return record.Unit{}, procedure.Invalidf("unit.parent", "上级单位 %s 不存在。", in.Parent)
	}
	if err := access.RequireInUse(parent); err != nil {
		return record.Unit{}, err
	}
	if parent.District != "" && (in.Level == procedure.District || in.Level == procedure.City) {
		return record.Unit{}, procedure.Invalidf("unit.parent",
			"%s不得设在「%s」之下，请重新选择层级。如需新设区，请联系市级系统管理员。", in.Level.Title(), parent.Name)
	}

	u := record.Unit{Code: in.Code, Name: name, Level: in.Level}.PlacedUnder(parent)
	if u.Level == procedure.Community && u.District == "" {
		return record.Unit{}, procedure.Invalidf("unit.parent",
			"社区的上级应为街道。请先创建街道，再将其设为上级单位。")
	}

	return u, nil
}

// changeUnit renames, disables or enables a unit. A disabled unit takes no new cases, tasks or posts; running ones go
// on. Closed cases keep the old name.
func (s *Service) changeUnit(ctx context.Context, in *unitChangeInput) (*rest.Reply[record.Unit], error) {
	units, err := s.Reader.Units(ctx)
	if err != nil {
		return nil, err
	}

	i := slices.IndexFunc(units, func(u record.Unit) bool {
		return u.Code == in.Code && access.InArea(u, access.From(ctx).Area)
	})
	if i < 0 {
		return nil, procedure.Errorf(procedure.NotFound, "unit.not_found", "代码为 %s 的单位不存在或不在您的管理范围内。",
			in.Code)
	}

	u := units[i].Plain()
	if in.Body.Name != nil {
		if u.Name, err = rest.RequireName(*in.Body.Name); err != nil {
			return nil, err
		}
		in.Body.Name = &u.Name
	}

	if in.Body.Disabled != nil {
		u.Disabled = *in.Body.Disabled
	}
	if err := checkEnabledParents(u, units); err != nil {
		return nil, err
	}
	defer s.Access.InvalidateCache()

	return rest.Answer(u), s.People.ChangeUnit(ctx, u.Code, record.UnitChange{
		Name:     in.Body.Name,
		Disabled: in.Body.Disabled,
	})
}

// checkEnabledParents refuses the changed unit u if it is disabled but has an enabled child, or is enabled but has
// a disabled parent.
func checkEnabledParents(u record.Unit, units []record.Unit) error {
	for _, other := range units {
		switch {
		case u.Disabled && other.Parent == u.Code && !other.Disabled:
			return procedure.Conflictf("unit.above", "「%s」的下级「%s」仍在使用，请先停用下级。", u.Name, other.Name)
		case !u.Disabled && other.Code == u.Parent && other.Disabled:
			return procedure.Conflictf("unit.below", "「%s」的上级「%s」已停用，请先恢复上级。", u.Name, other.Name)
		}
	}
	return nil
}
