package elections

import (
	"slices"
	"strings"

	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// This file decides at which polling station a voter collects a ballot paper. Stations are assigned by residents'
// group, a subdivision of the community. A mobile box is a ballot box that is carried to the voters.

// Place is a polling station with its address and its voters.
type Place struct {
	Station
	Address string
	Groups  []string // the residents' groups (居民小组) that it names
	Added   bool     // it was added after the announcement
	Voters  []string // the named voters of a mobile box; a namesake has the roll number added
}

// Names reports whether the place is a mobile box that names the voter with this line of the roll.
func (p Place) Names(voter RollLine) bool {
	index := IndexRoll([]RollLine{voter})
	return slices.ContainsFunc(p.Voters, func(name string) bool {
		_, remark := identity.SplitRemark(name)
		return len(index.FindByRemark(name)) > 0 || (remark == "" && identity.SameName(name, voter.Name))
	})
}

// MobileBoxOf returns the name of the mobile box that names a voter, or "".
func MobileBoxOf(places []Place, voter RollLine) string {
	return slicex.First(places, func(p Place) bool { return p.Names(voter) }).Name
}

// ListServing returns the names of the places at which a voter collects a ballot paper without a confirmation. A named
// voter has only the mobile box, and a box with named voters serves nobody else.
func ListServing(places []Place, voter RollLine) []string {
	if box := MobileBoxOf(places, voter); box != "" {
		return []string{box}
	}
	return slicex.FilterMap(places, func(p Place) (string, bool) {
		return p.Name, len(p.Voters) == 0 && IsServedAt(places, voter.Group, p.Name)
	})
}

// HasOwnVoters reports whether groups can be assigned to the place. A mobile box and an added station serve anybody.
func (p Place) HasOwnVoters() bool { return p.Mobile == 0 && !p.Added }

// StationOf returns the place at which a residents' group votes: the one that names it, or else the one that names no
// group, or else the first. assigned is false if no place names a group, so that everybody may vote at any.
func StationOf(places []Place, group string) (at Place, assigned bool) {
	own := slices.DeleteFunc(slices.Clone(places), func(p Place) bool { return !p.HasOwnVoters() })
	if !slices.ContainsFunc(own, func(p Place) bool { return len(p.Groups) > 0 }) {
		return Place{}, false
	}
	i := slices.IndexFunc(own, func(p Place) bool { return HasName(p.Groups, group) })
	if i < 0 {
		i = slices.IndexFunc(own, func(p Place) bool { return len(p.Groups) == 0 })
	}
	return own[max(i, 0)], true
}

// IsServedAt reports whether the voters of a group may collect their ballot papers at the named station.
func IsServedAt(places []Place, group, station string) bool {
	at, assigned := StationOf(places, group)
	servesAnybody := slices.ContainsFunc(places, func(p Place) bool { return p.Name == station && !p.HasOwnVoters() })
	return !assigned || servesAnybody || at.Name == station
}

// IsAssignedTo reports whether the voters of a group have the named station as their own.
func IsAssignedTo(places []Place, group, station string) bool {
	at, assigned := StationOf(places, group)
	return assigned && at.Name == station
}

// DescribeVoters names the groups that vote at p, one of places. It returns "" if p has no voters of its own.
func DescribeVoters(places []Place, p Place) string {
	if _, assigned := StationOf(places, ""); !assigned || !p.HasOwnVoters() {
		return ""
	}
	if len(p.Groups) == 0 {
		return "其余居民小组"
	}
	return strings.Join(p.Groups, "、")
}
