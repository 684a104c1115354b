package rules

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
)

// This file counts a vote of home owners or residents on a renovation. The roll is the list of who may vote. Owners
// are counted both by their number (heads) and by the floor area that they own.

// Counting says whether a vote counts owners, households or adult residents. The law leaves that open for a poll, so
// it must be chosen and printed on the notice.
type Counting string

// The units of counting.
const (
	ByOwner     Counting = "owner"      // 业主: heads and area of the exclusive parts
	ByHousehold Counting = "household"  // 户: heads only
	ByResident  Counting = "resident18" // 年满十八周岁的居民: heads only
)

// Label returns the Chinese name of the unit of counting, empty for an unknown one.
func (c Counting) Label() string {
	return map[Counting]string{ByOwner: "业主", ByHousehold: "户", ByResident: "年满十八周岁的居民"}[c]
}

// Weight is the voting weight of an entry or a group of entries: heads, and area in 0.01 m². A household or a resident
// has no area.
type Weight struct {
	Heads int64 `json:"heads" doc:"the number of owners, households or residents, whichever the vote counts"`
	Area  int64 `json:"area" doc:"the floor area in 0.01 m²; 0 where households or residents are counted"`
}

func (w Weight) plus(o Weight) Weight  { return Weight{w.Heads + o.Heads, w.Area + o.Area} }
func (w Weight) minus(o Weight) Weight { return Weight{w.Heads - o.Heads, w.Area - o.Area} }

// UnitUse says what a unit of property is used for, such as living or parking.
type UnitUse string

// The uses that matter to the count. Premises that are not dwellings count like
// dwellings; parking counts unless the rules of the estate exclude it.
const (
	Residential    UnitUse = "residential"
	NonResidential UnitUse = "non_residential"
	Parking        UnitUse = "parking"
)

// RollUnit is one line of a roll. It is a privately owned unit of a housing estate, or else a household or a
// resident, for which only Code is used. Who casts the vote (the chosen joint owner, the guardian of a minor) is not
// part of the count.
type RollUnit struct {
	Code   string   `json:"code"`
	Area   int64    `json:"area"`   // 0.01 m²: by the register, else the survey, else the contract
	Owners []string `json:"owners"` // ids
	Use    UnitUse  `json:"use"`
	// Developer marks a unit of which the developer votes: unsold, or sold and not yet
	// delivered, whoever its buyer is.
	Developer bool `json:"developer"`
	// Place is the unit's position in the roll. Ties are ordered by code.
	Place int64 `json:"place,omitempty"`
}

// BuyerKey selects how units of the same buyer are recognised.
type BuyerKey string

// The ways to tell the same buyer. No authority says how to count an owner who owns one
// unit alone and another jointly: the choice is the estate's, ExactSet the default.
const (
	// ExactSet: the same set of owners. A alone and A with B are two buyers.
	ExactSet BuyerKey = "exactSet"
	// AnySharedOwner: one owner in common is enough, and is transitive: a unit of A, one of A and B and one of B are
	// one head.
	AnySharedOwner BuyerKey = "anySharedOwner"
)

// RollOptions are the choices that a count depends on.
type RollOptions struct {
	Counting       Counting `json:"counting" doc:"the unit that has one vote: owner (counted by heads and by area), household, or resident18 (a resident aged 18 or over)"`
	BuyerKey       BuyerKey `json:"buyer_key,omitempty" doc:"the way homes are merged into one head where owners are counted: exactSet (they have the same set of owners) or anySharedOwner (one owner in common is enough)"`
	ExcludeParking bool     `json:"exclude_parking,omitempty" doc:"whether parking spaces are left out where owners are counted"`
}

// RollEntry is one voting head with the units it votes for.
type RollEntry struct {
	Key    string   `json:"key"`    // the code of its first unit
	Units  []string `json:"units"`  // codes, in order
	Owners []string `json:"owners"` // ids, in order; joint owners choose one voter
	Weight Weight   `json:"weight"`
	// Developer marks the one head of the developer.
	Developer bool `json:"developer"`
}

// Roll is a counted roll.
type Roll struct {
	Counting Counting    `json:"counting"`
	Entries  []RollEntry `json:"entries"`            // in the order of their first units
	Excluded []string    `json:"excluded,omitempty"` // codes of units that do not count
	Total    Weight      `json:"total"`
}

// CountRoll validates the units, in any order, and groups them into voters (heads). By owner, each unit is one head
// with its area, but all units of the developer are one head, and so are all units of one buyer
// (最高法建筑物区分所有权解释 arts 8 and 9); o may exclude parking. By household or resident, each unit is one head
// without area. A roll with nothing to count is an error.
func CountRoll(units []RollUnit, o RollOptions) (Roll, error) {
	if o.Counting.Label() == "" {
		return Roll{}, newError(CodeRollOptions, "计票单位 %.60q 无效", o.Counting)
	}
	if o.Counting == ByOwner && o.BuyerKey != ExactSet && o.BuyerKey != AnySharedOwner {
		return Roll{}, newError(CodeRollOptions, "同一买受人的认定方式 %.60q 无效", o.BuyerKey)
	}

	sorted, err := normalizeUnits(units, o.Counting)
	if err != nil {
		return Roll{}, err
	}

	roll := Roll{Counting: o.Counting}
	counted := sorted[:0]
	for _, u := range sorted {
		if o.Counting == ByOwner && o.ExcludeParking && u.Use == Parking {
			roll.Excluded = append(roll.Excluded, u.Code)
		} else {
			counted = append(counted, u)
		}
	}

	if len(counted) == 0 {
		return Roll{}, newError(CodeRollEmpty, "清册中无可计票的单元")
	}
	if err := roll.addEntries(counted, o); err != nil {
		return Roll{}, err
	}

	return roll, nil
}

// normalizeUnits returns the units sorted by place and code, with their owners as sorted sets, or the first
// validation error.
func normalizeUnits(units []RollUnit, c Counting) ([]RollUnit, error) {
	sorted := slices.Clone(units)
	slices.SortFunc(sorted, func(a, b RollUnit) int { return strings.Compare(a.Code, b.Code) })
	for i := range sorted {
		u := &sorted[i]
		if u.Code == "" || u.Code != strings.TrimSpace(u.Code) {
			return nil, newError(CodeUnitCode, "编号 %.60q 为空或首尾有空格", u.Code)
		}
		if i > 0 && sorted[i-1].Code == u.Code {
			return nil, newError(CodeUnitTwice, "编号 %.60q 在清册中重复", u.Code)
		}
		if c == ByOwner && len(u.Owners) > 1 {
			u.Owners = slices.Compact(slices.Sorted(slices.Values(u.Owners)))
		}
		if err := u.check(c); err != nil {
			return nil, err
		}
	}

	if slices.ContainsFunc(sorted, func(u RollUnit) bool { return u.Place != 0 }) {
		slices.SortFunc(sorted, func(a, b RollUnit) int {
			return cmp.Or(cmp.Compare(a.Place, b.Place), strings.Compare(a.Code, b.Code))
		})
	}

	return sorted, nil
}

// check refuses a unit whose area, use or owners are invalid for the unit of counting c.
func (u RollUnit) check(c Counting) error {
	if c != ByOwner {
		if u.Area < 0 {
			return newError(CodeUnitArea, "%.60q 的面积不得为负数", u.Code)
		}
		if u.Developer || u.Use == Parking {
			return newError(CodeUnitUse, "%.60q 是车位或建设单位的单元，不能列入按%s计票的清册", u.Code, c.Label())
		}
		return nil
	}

	if u.Area <= 0 {
		return newError(CodeUnitArea, "单元 %.60q 的面积须大于零", u.Code)
	}
	if !slices.Contains([]UnitUse{Residential, NonResidential, Parking}, u.Use) {
		return newError(CodeUnitUse, "单元 %.60q 的用途 %.60q 无效", u.Code, u.Use)
	}
	if len(u.Owners) == 0 {
		return newError(CodeUnitOwner, "单元 %.60q 缺少业主", u.Code)
	}

	for _, id := range u.Owners {
		if id == "" || id != strings.TrimSpace(id) {
			return newError(CodeUnitOwner, "单元 %.60q 的业主编号 %.60q 为空或首尾有空格", u.Code, id)
		}
	}

	return nil
}

// addEntries groups the sorted units into r.Entries, one for each voter, and adds up r.Total. It refuses a total
// area that overflows.
func (r *Roll) addEntries(units []RollUnit, o RollOptions) error {
	first := firstOfBuyer(units, o)
	at := make([]int, len(units)) // by the index of an entry's first unit: the index of the entry
	for i := range units {
		if first[i] == i {
			at[i] = int(r.Total.Heads)
			r.Total.Heads++
		}
	}

	r.Entries = make([]RollEntry, r.Total.Heads)
	for i, u := range units {
		e := &r.Entries[at[first[i]]]
		if first[i] == i {
			*e = RollEntry{Key: u.Code, Weight: Weight{Heads: 1}, Developer: u.Developer}
		}
		e.Units = append(e.Units, u.Code)
		e.Owners = append(e.Owners, u.Owners...)
		if o.Counting != ByOwner {
			continue
		}
		if r.Total.Area > math.MaxInt64-u.Area {
			return newError(CodeAreaOverflow, "清册的面积合计超出可以计算的范围")
		}
		r.Total.Area += u.Area
		e.Weight.Area += u.Area
	}

	for n := range r.Entries {
		e := &r.Entries[n]
		slices.Sort(e.Owners)
		e.Owners = slices.Compact(e.Owners)
	}

	return nil
}

// firstOfBuyer returns, for each unit, the index of the first unit that belongs to the same voter. Units belong to one
// voter if they share one of their buyerKeys, directly or through other units.
func firstOfBuyer(units []RollUnit, o RollOptions) []int {
	first := make([]int, len(units))
	find := func(i int) int {
		for first[i] != i {
			first[i] = first[first[i]]
			i = first[i]
		}
		return i
	}

	holder := make(map[string]int, len(units))
	for i, u := range units {
		first[i] = i
		for _, h := range u.buyerKeys(o) {
			j, ok := holder[h]
			if !ok {
				holder[h] = i
				continue
			}
			a, b := find(i), find(j)
			first[max(a, b)] = min(a, b)
		}
	}

	for i := range first {
		first[i] = find(i)
	}
	return first
}

// buyerKeys returns the keys by which a unit is grouped with others. The developer's key is empty, and that of joint
// owners begins with a space, as no owner's id can.
func (u RollUnit) buyerKeys(o RollOptions) []string {
	switch {
	case o.Counting != ByOwner:
		return nil
	case u.Developer:
		return []string{""}
	case o.BuyerKey == AnySharedOwner || len(u.Owners) == 1:
		return u.Owners
	default:
		return []string{fmt.Sprintf(" %q", u.Owners)}
	}
}
