package reporting

import (
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file says in words whose work the deadline board and the performance report count, because most readers
// oversee only a part of the district.

// describeScope returns whose tasks a scope oversees within a unit, or without one: 区统计局的待办.
func (s *Service) describeScope(scope record.Scope, units map[string]record.Unit, unit string) string {
	const nothing = "无可查看的单位"
	if _, isKnown := units[unit]; unit != "" && !isKnown {
		return nothing
	}

	var parts []string
	whole := coveredUnits(scope, units, unit)
	if len(whole) > 0 {
		parts = append(parts, nameSubtrees(units, whole)+"的待办")
	}
	for _, part := range s.describeOverseenKinds(scope, units, unit) {
		parts = append(parts, part+"待办")
	}

	if len(parts) == 0 {
		return nothing
	}
	return strings.Join(parts, "，以及")
}

// describeOverseenKinds returns the procedures that a scope oversees beyond its own units, each list with its area:
// 星梧区（含下级）的社区工作准入.
func (s *Service) describeOverseenKinds(
	scope record.Scope, units map[string]record.Unit, unit string,
) (parts []string) {
	whole := coveredUnits(scope, units, unit)
	isBeyond := func(code string) bool { return whole[code].Code == "" }
	for _, g := range scope {
		if !g.OverseesKinds {
			continue
		}
		covered := coveredUnits(record.Scope{{Paths: g.Paths}}, units, unit)
		names := slicex.FilterMap(s.Cases.Catalog(), func(p procedure.Procedure) (string, bool) {
			return p.Name, slices.Contains(g.Kinds, p.Kind)
		})
		if slices.ContainsFunc(slices.Collect(maps.Keys(covered)), isBeyond) {
			parts = append(parts, nameSubtrees(units, covered)+"的"+strings.Join(names, "、"))
		}
	}
	return parts
}

// nameSubtrees returns the names of the highest covered units, and says so if others lie below them.
func nameSubtrees(units, covered map[string]record.Unit) string {
	tops := nameTopUnits(units, covered)
	if len(tops) < len(covered) {
		return strings.Join(tops, "、") + "（含下级）"
	}
	return strings.Join(tops, "、")
}

// nameTopUnits returns the names of the covered units that neither lie below nor were merged into another of them.
func nameTopUnits(units, covered map[string]record.Unit) (names []string) {
	for _, code := range codesInTreeOrder(units, covered) {
		_, isBelow := covered[units[code].Parent]
		_, isMerged := covered[units[code].MergedInto]
		if !isBelow && !isMerged {
			names = append(names, units[code].Name)
		}
	}
	return names
}
