package record

import (
	"cmp"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// Tree holds all units by code.
type Tree map[string]Unit

// TreeOf indexes units by code.
func TreeOf(units []Unit) Tree {
	return slicex.Index(units, func(u Unit) (string, Unit) { return u.Code, u })
}

// Successor returns the code of the unit into which the unit code was merged, or code itself if that
// unit was not merged.
func (t Tree) Successor(code string) string { return cmp.Or(t[code].MergedInto, code) }

// StreetOf returns the code of the street that is, or lies above, a unit today; "" if there is none.
func (t Tree) StreetOf(code string) string {
	for u := t[t.Successor(code)]; u.Code != ""; u = t[u.Parent] {
		if u.Level == procedure.Street {
			return u.Code
		}
	}
	return ""
}

// IsOfferedAt reports whether a unit lies where p is offered: in the district and in the street whose own procedure p
// is, if any. A unit above all districts is outside none. It does not ask whether p is retired.
func (t Tree) IsOfferedAt(p procedure.Procedure, unit string) bool {
	district := cmp.Or(t[unit].District, p.District)
	if t[unit].Level == procedure.District {
		district = unit
	}
	return (p.District == "" || p.District == district) && (p.Street == "" || t.StreetOf(unit) == t.Successor(p.Street))
}

// Successors returns the distinct codes, with each merged unit replaced by its successor.
func (t Tree) Successors(codes []string) (present []string) {
	for _, code := range codes {
		present = AppendOnce(present, t.Successor(code))
	}
	return present
}

// Qualify changes the names of namesakes within a district, in place, so that they differ: it adds the parent's name,
// or the code where that is not enough. Other units get their plain name. A merged unit keeps the name that it had.
func (t Tree) Qualify() {
	type name struct{ district, text string }
	long := func(u Unit) string {
		return strings.ReplaceAll(t[u.Parent].Plain().Name, "办事处", "") + u.Plain().Name
	}

	plains, longs := map[name]int{}, map[name]int{}
	for _, u := range t {
		if u.MergedInto == "" {
			plains[name{u.District, u.Plain().Name}]++
			longs[name{u.District, long(u)}]++
		}
	}

	for code, u := range t {
		if u.MergedInto != "" {
			continue
		}
		switch u = u.Plain(); {
		case plains[name{u.District, u.Name}] == 1:
		case longs[name{u.District, long(u)}] == 1:
			u.Name, u.OwnName = long(u), u.Name
		default:
			u.Name, u.OwnName = u.Name+"（"+code+"）", u.Name
		}
		t[code] = u
	}
}

// Reorganise moves or merges a unit in t, in place, or refuses. A merge disables the unit and moves its children.
// r.Area is not checked.
func (t Tree) Reorganise(r Reorganisation) error {
	if err := t.checkReorganisation(r); err != nil {
		return err
	}

	u := t[r.Unit]
	if r.Merge {
		for code, other := range t {
			switch {
			case code == r.Unit || other.MergedInto == r.Unit:
				other.MergedInto, other.Disabled = r.To, true
			case other.Parent == r.Unit:
				other.Parent = r.To
			}
			t[code] = other
		}
	} else {
		u.Parent, u.Joined = r.To, u.Joined || u.IsStandaloneStreet()
		t[r.Unit] = u
	}

	t.updatePaths(t[r.To])
	return nil
}

// updatePaths recomputes the path and the district of all units below one. A merged unit lies in the subtree of its
// successor, so that whoever sees the successor's work sees its work too.
func (t Tree) updatePaths(above Unit) {
	for code, u := range t {
		switch {
		case u.MergedInto == above.Code:
			u = u.PlacedUnder(above)
			u.Parent = above.Parent
			t[code] = u
		case u.MergedInto == "" && u.Parent == above.Code:
			t[code] = u.PlacedUnder(above)
			t.updatePaths(t[code])
		}
	}
}

// parentLevel returns the level of the units below which a unit of a level can be moved.
func parentLevel(l procedure.Level) procedure.Level {
	switch l {
	case procedure.District:
		return procedure.City
	case procedure.Department, procedure.Street:
		return procedure.District
	case procedure.Community:
		return procedure.Street
	}
	return ""
}

// checkReorganisation refuses a merged unit; a target that is disabled, below the unit, already its parent or of the
// wrong level; and the merge of a city, of a district, or across districts.
func (t Tree) checkReorganisation(r Reorganisation) error {
	u, to := t[r.Unit], t[r.To]
	invalid := func(code, format string, args ...any) error {
		return procedure.Errorf(procedure.Invalid, code, format, args...)
	}
	switch {
	case u.MergedInto != "":
		return t.ErrMerged(u)
	case to.MergedInto != "":
		return t.ErrMerged(to)
	case strings.HasPrefix(to.Path, u.Path):
		return invalid("unit.below_itself", "「%s」不得划转至或并入自身及其下级，请另选单位。", u.Name)
	case to.Disabled:
		return procedure.Errorf(procedure.Conflict, "unit.disabled", "「%s」已停用。请先恢复该单位，或另选单位。",
			to.Name)
	case !r.Merge && u.Level == procedure.City:
		return invalid("unit.level", "市无上级单位，无法划转。")
	case !r.Merge && to.Level != parentLevel(u.Level):
		return invalid("unit.level", "%s的上级应为%s，「%s」为%s。请另选单位。",
			u.Level.Title(), parentLevel(u.Level).Title(), to.Name, to.Level.Title())
	case !r.Merge && u.Parent == to.Code:
		return procedure.Errorf(procedure.Conflict, "unit.unmoved", "「%s」的上级已是「%s」，无需划转。",
			u.Name, to.Name)
	case !r.Merge:
	case u.Level == procedure.City || u.Level == procedure.District:
		return invalid("unit.level", "市和区不得合并。请将其下级单位逐个划转后再停用。")
	case u.Level != to.Level:
		return invalid("unit.level", "%s只能并入%s，「%s」是%s。如需变更上级，请使用划转。",
			u.Level.Title(), u.Level.Title(), to.Name, to.Level.Title())
	case u.District != to.District:
		return invalid("unit.district", "「%s」和「%s」不在同一个区。请先划转到同一个区，再合并。", u.Name, to.Name)
	}

	return nil
}

// ErrMerged returns the refusal to change a unit that has been merged into another.
func (t Tree) ErrMerged(u Unit) error {
	return procedure.Errorf(procedure.Conflict, "unit.merged",
		"「%s」已并入「%s」，不能再变动。请改用并入后的单位，或新建单位。", u.Name, t[u.MergedInto].Name)
}

// CommunityName returns the name of the unit with this code if it is a community, and else "".
func (t Tree) CommunityName(code string) string {
	if u := t[code]; u.Level == procedure.Community {
		return u.Name
	}
	return ""
}
