package election

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/slicex"
)

const codeStationGroups = "election.station_groups"

// checkStationGroups checks that each residents' group (居民小组, a subdivision of the community) in an imported list
// of voters is assigned to exactly one polling station. If no station names a group, it only warns, because everybody
// may then vote at any station.
func (ch *checker) checkStationGroups(ctx context.Context, r Records, _ *history) error {
	places := PlacesOf(ch.form.Stations)
	fixed := slices.DeleteFunc(slices.Clone(places), func(p elections.Place) bool { return !p.HasOwnVoters() })
	named := ch.collectNamedGroups(places)
	if len(fixed) < 2 && len(named) == 0 {
		return nil
	}

	groups, err := r.GroupsOn(ctx, ch.number)
	if err != nil {
		return err
	}

	if len(named) == 0 {
		if len(groups) > 1 {
			ch.Warn(codeStationGroups, "stations",
				"未为各投票站指定居民小组：各站登记册均须列出全部选民，且无法核查跨站重复领票")
		}
		return nil
	}

	if unknown := except(named, groups); len(groups) > 0 && len(unknown) > 0 {
		ch.Block(codeStationGroups, "stations", "选民名单中未找到“%.60s”，现有小组：%s",
			strings.Join(unknown, "、"), strings.Join(groups, "、"))
	}

	unnamed := slicex.FilterMap(fixed, func(p elections.Place) (string, bool) { return p.Name, len(p.Groups) == 0 })
	switch rest := except(groups, named); {
	case len(unnamed) > 1:
		ch.Block(codeStationGroups, "stations", "请为%s选择居民小组，未指定小组的投票站最多只能有一个",
			strings.Join(unnamed, "、"))
	case len(unnamed) == 0 && len(rest) > 0:
		ch.Block(codeStationGroups, "stations", "%s尚未分配投票站，请为其指定投票站", strings.Join(rest, "、"))
	case len(unnamed) == 1 && len(rest) == 0 && len(groups) > 0:
		ch.Warn(codeStationGroups, "stations", "各小组均已分配至其他投票站，%s无选民", unnamed[0])
	}

	return nil
}

// collectNamedGroups returns the groups that the stations name. It blocks a group that two of them name, and
// one at a mobile box.
func (ch *checker) collectNamedGroups(places []elections.Place) (named []string) {
	for _, p := range places {
		if p.Mobile > 0 && len(p.Groups) > 0 {
			ch.Block(codeStationGroups, "stations", "“%.30s”是流动票箱，无需选择居民小组", p.Name)
			continue
		}
		for _, group := range p.Groups {
			if elections.HasName(named, group) {
				ch.Block(codeStationGroups, "stations", "“%.30s”重复选择，每个小组只能在一个投票站投票", group)
			}
			named = append(named, group)
		}
	}
	return named
}
