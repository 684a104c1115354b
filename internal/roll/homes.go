package roll

import (
	"fmt"
	"slices"

	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// This file finds homes that an imported voter list (roll) has twice, even if their addresses are spelled
// differently.

// Home is a row of a roll in which each home may stand only once.
type Home struct {
	identity.Place
	Row     *spreadsheet.Row
	Code    string // how questions name it; two homes with the same code are not compared
	Use     string // homes of different uses are not asked about
	Parking bool   // a parking space may have the number of a home
}

// homeKey is equal for the same home on any floor.
type homeKey struct {
	place   string
	parking bool
}

// Homes compares the homes of a roll.
type Homes struct {
	*spreadsheet.Table
	Places
	All []*Home // the stored homes first, then those of the file
	// Twice returns the reason for a row whose home stands in an earlier one.
	Twice func(first *Home) string
}

// Compare rejects rows that repeat a home of the roll in any spelling, and asks the user about doubtful pairs. It also
// unifies the names of buildings.
func (h Homes) Compare() {
	h.NameBuildings()
	type floorKey struct {
		homeKey
		floor int
	}

	// homes has the first occurrence of each home. floors has the same for the homes whose floor is known.
	homes, floors := make(map[homeKey]*Home, len(h.All)), map[floorKey]*Home{}
	for _, d := range h.All {
		at := homeKey{d.Key(), d.Parking}
		floor, known := d.Level()
		first := homes[at]
		if first == nil {
			homes[at] = d
		} else if _, alsoKnown := first.Level(); known && alsoKnown {
			first = floors[floorKey{at, floor}]
		}
		if first != nil {
			h.rejectDuplicate(d, first)
		} else if known {
			floors[floorKey{at, floor}] = d
		}
	}

	h.rejectJoinedDuplicates()
	h.compareStairs()
	h.compareShorter(homes)
}

// rejectDuplicate rejects d's row as a duplicate of other, or other's row if d is stored. It does nothing if
// their codes are equal.
func (h Homes) rejectDuplicate(d, other *Home) {
	if d.Row.IsStored() {
		d, other = other, d
	}
	if d.Code != other.Code {
		d.Row.Reject(h.Room, "%s", h.Twice(other))
	}
}

// mayBeSameHome reports whether two rows could be duplicates: their codes differ, no known floors differ, and
// one is not stored.
func mayBeSameHome(a, b *Home) bool {
	x, known := a.Level()
	y, also := b.Level()
	floorsDiffer := known && also && x != y
	if a == b || a.Code == b.Code || floorsDiffer {
		return false
	}
	return !a.Row.IsStored() || !b.Row.IsStored()
}

// NameBuildings rewrites Home.Building so that each building has one spelling: the stored one, or else the
// shortest in the file.
func (h Homes) NameBuildings() {
	best := map[string]*Home{}
	keys := map[string]string{} // the key of each name, most of which come often
	for _, d := range h.All {
		if _, known := keys[d.Building]; known {
			continue
		}
		key := identity.Place{Building: d.Building}.Key()
		keys[d.Building] = key
		b := best[key]
		if b == nil ||
			(!b.Row.IsStored() &&
				(len(d.Building) < len(b.Building) ||
					(len(d.Building) == len(b.Building) && d.Building < b.Building))) {
			best[key] = d
		}
	}

	for _, d := range h.All {
		if key := keys[d.Building]; key != "" {
			d.Building = best[key].Building
		}
	}
}

// rejectJoinedDuplicates rejects the later of two rows that list the same room, one as part of a combined
// home: 102 and 101/102.
func (h Homes) rejectJoinedDuplicates() {
	type part struct {
		*Home
		index int
		room  string
	}

	joined := map[homeKey]part{} // the first of each
	for i, d := range h.All {
		for _, p := range d.Rooms() {
			at := homeKey{p.Key(), d.Parking}
			if other, there := joined[at]; !there {
				joined[at] = part{Home: d, index: i, room: p.Room}
			} else if mayBeSameHome(d, other.Home) {
				d.Row.Reject(h.Room, "其中的“%s”已包含在%s的“%s”中",
					spreadsheet.Shorten(p.Room), other.Row.At(), spreadsheet.Shorten(other.Room))
			}
		}
	}

	if len(joined) == 0 {
		return
	}

	for i, d := range h.All {
		switch larger, there := joined[homeKey{d.Key(), d.Parking}]; {
		case !there || !mayBeSameHome(d, larger.Home):
		case larger.index > i:
			larger.Row.Reject(h.Room, "其中的“%s”与%s重复", spreadsheet.Shorten(larger.room), d.Row.At())
		default:
			d.Row.Reject(h.Room, "已包含在%s的“%s”中", larger.Row.At(), spreadsheet.Shorten(larger.Room))
		}
	}
}

// compareStairs asks whether a home without a stair (单元) is the same as one with a stair, such as 1幢 101 and 1幢
// 1单元 101. If so, it rejects the row without the stair, or the other row if that home is already stored.
func (h Homes) compareStairs() {
	without := func(d *Home) homeKey { return homeKey{d.KeyWithoutStair(), d.Parking} }
	if !slices.ContainsFunc(h.All, func(d *Home) bool { return d.Stair != "" }) {
		return
	}

	lacking := slicex.Filter(h.All, func(d *Home) bool { return d.Stair == "" })
	if len(lacking) == 0 {
		return
	}

	stairs := map[homeKey][]*Home{}
	for _, d := range h.All {
		if d.Stair != "" {
			stairs[without(d)] = append(stairs[without(d)], d)
		}
	}

	for _, d := range lacking {
		choices := []spreadsheet.Choice{{Value: no, Label: "不同房屋"}}
		about := "stair\n" + d.Code
		others := map[string]*Home{}
		for _, other := range stairs[without(d)] {
			if mayBeSameHome(d, other) && other.Code != no {
				choices = append(choices, spreadsheet.Choice{
					Value: other.Code,
					Label: fmt.Sprintf("即%s的 %s", other.Row.At(), spreadsheet.Shorten(other.Code)),
				})
				about, others[other.Code] = about+"\n"+other.Code, other
			}
		}

		if len(others) == 0 {
			continue
		}

		answer, _ := h.Ask(spreadsheet.Question{
			Row:     d.Row.Number,
			Column:  h.Head(h.Stair),
			About:   about,
			Choices: choices,
			Text: fmt.Sprintf("%s的 %s 未填写单元，同一楼栋的其他行已填写单元，且房号同为“%s”。请确认是否为同一房屋。",
				d.Row.At(), spreadsheet.Shorten(d.Code), spreadsheet.Shorten(d.Room)),
		})
		if other := others[answer]; other != nil {
			h.rejectDuplicate(d, other)
		}
	}
}

// compareShorter asks whether two homes that differ only in extra words are the same, such as 示例花园1号楼 101 and
// 1号楼 101. If so, it rejects the duplicate and renames the building. One answer applies to all homes with the
// same extra words.
func (h Homes) compareShorter(homes map[homeKey]*Home) {
	names := map[string]string{} // the names of buildings that have two
	for _, d := range h.All {
		for _, s := range d.Shorter() {
			other := homes[homeKey{s.Key, d.Parking}]
			if other == nil || other.Use != d.Use || !mayBeSameHome(d, other) {
				continue
			}

			answer, _ := h.Ask(spreadsheet.Question{
				Row:    d.Row.Number,
				Column: h.Head(h.Room),
				About:  "shorter\n" + s.Building + "\n" + s.Room,
				Text: fmt.Sprintf("%s的“%s”与%s的“%s”仅相差“%s”，请确认是否为同一房屋。同类情况均按此处理。",
					d.Row.At(), spreadsheet.Shorten(d.String()), other.Row.At(), spreadsheet.Shorten(other.String()),
					spreadsheet.Shorten(s.Building+s.Room)),
				Choices: []spreadsheet.Choice{{Value: yes, Label: "同一房屋"}, {Value: no, Label: "不同房屋"}},
			})
			if answer == yes {
				h.rejectDuplicate(d, other)
				names[d.Building] = other.Building
				break
			}
		}
	}
	for _, d := range h.All {
		if name := names[d.Building]; name != "" && !d.Row.IsStored() {
			d.Building = name
		}
	}
}
