package ballot

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/identity"
	"gongzhi/internal/table"
	"gongzhi/rules"
)

// compare blames the lines that contradict an earlier one. Bad lines take part: what is twice is twice.
func (k *checker) compare() {
	codes := seen{}
	for i := range k.drafts {
		d := &k.drafts[i]
		if first := codes.add(d.line.Code, i); first >= 0 {
			k.blame(d, fieldCode, d.line.Code, "与%s重复", k.drafts[first].at())
		}
	}
	k.nameBuildings()
	switch k.counting {
	case rules.ByOwner:
		k.comparePlaces()
		k.comparePeople()
		k.compareBuyers()
		k.checkGuardians()
	case rules.ByHousehold:
		k.comparePlaces()
		k.comparePeople()
		k.checkAges()
	case rules.ByResident:
		k.comparePeople()
		k.compareResidents()
		k.checkAges()
	}
}

// seen remembers where a text was first.
type seen map[string]int

// add returns the index of the first with the same text, or -1. An empty text is the same as none.
func (s seen) add(text string, i int) int {
	if text == "" {
		return -1
	}
	if first, ok := s[text]; ok {
		return first
	}
	s[text] = i
	return -1
}

// nameBuildings gives each building one name, the shortest of those that the file has: turnout is shown by building.
func (k *checker) nameBuildings() {
	names := map[string]string{}
	key := map[string]string{} // of each name, most of which come often
	for _, d := range k.drafts {
		name := d.line.Building
		if _, known := key[name]; known {
			continue
		}
		key[name] = identity.Place{Building: name}.Key()
		best, known := names[key[name]]
		if !known || len(name) < len(best) || len(name) == len(best) && name < best {
			names[key[name]] = name
		}
	}
	for i := range k.drafts {
		if name := &k.drafts[i].line.Building; key[*name] != "" {
			*name = names[key[*name]]
		}
	}
}

// place is where a line says that its home is; of a line without a room, its code says it.
func place(l Line) identity.Place {
	if l.Room == "" {
		return identity.Place{Building: l.Building, Stair: l.Stair, Room: l.Code}
	}
	return identity.Place{Building: l.Building, Stair: l.Stair, Floor: l.Floor, Room: l.Room}
}

// comparePlaces finds homes that stand in the roll under two codes: their area would count twice, or the household would vote twice.
func (k *checker) comparePlaces() {
	type home struct {
		key     string
		parking bool
	}
	type floor struct {
		home
		n int
	}
	// Where each home is first; floors has those lines that say on which it is, open those that do not.
	homes, floors, open := map[home]int{}, map[floor]int{}, map[home]int{}
	for i := range k.drafts {
		d := &k.drafts[i]
		if d.line.Building == "" {
			continue
		}
		p := place(d.line)
		at := home{p.Key(), d.line.Use == rules.Parking}
		n, known := p.Level()
		first, twice := open[at]
		if !twice && known {
			first, twice = floors[floor{at, n}]
		} else if !twice {
			first, twice = homes[at]
		}
		if twice {
			if k.drafts[first].line.Code != d.line.Code {
				k.blame(d, fieldRoom, d.line.Room, "与%s是同一处", k.drafts[first].at())
			}
			continue
		}
		if known {
			floors[floor{at, n}] = i
		} else {
			open[at] = i
		}
		if _, there := homes[at]; !there {
			homes[at] = i
		}
	}
	k.compareJoined()
	k.compareStairs()
	k.compareShorter(func(key string, parking bool) (int, bool) {
		first, there := homes[home{key, parking}]
		return first, there
	})
}

// compareShorter asks about homes of which one is written with more words than another: 示例花园1号楼 101 may be 1号楼 101, or the home of another
// building. One answer holds for all homes that have the same words more.
func (k *checker) compareShorter(find func(key string, parking bool) (first int, there bool)) {
	names := map[string]string{} // of buildings that have two
	for i := range k.drafts {
		d := &k.drafts[i]
		if d.line.Building == "" {
			continue
		}
		p := place(d.line)
		for _, s := range p.Shorter() {
			j, there := find(s.Key, d.line.Use == rules.Parking)
			if !there || k.drafts[j].line.Use != d.line.Use || k.drafts[j].line.Code == d.line.Code {
				continue
			}
			other := k.drafts[j]
			if level, known := p.Level(); known {
				if its, known := place(other.line).Level(); known && its != level {
					continue
				}
			}
			answer, _ := k.ask(table.Question{
				Row: d.row, Column: k.head(fieldRoom), About: "shorter\n" + s.Building + "\n" + s.Room,
				Text: fmt.Sprintf("%s的“%s”和%s的“%s”，只多写了“%s”。是同一处吗？别处这样写的，也照这个回答。",
					d.at(), shorten(address(d.line)), other.at(), shorten(address(other.line)), shorten(s.Building+s.Room)),
				Choices: []table.Choice{{Value: answerYes, Label: "同一处"}, {Value: answerNo, Label: "两处"}},
			})
			if answer == answerYes {
				k.blame(d, fieldRoom, d.line.Room, "与%s是同一处", other.at())
				names[d.line.Building] = other.line.Building
				break
			}
		}
	}
	for i := range k.drafts {
		if name := names[k.drafts[i].line.Building]; name != "" {
			k.drafts[i].line.Building = name
		}
	}
}

// compareStairs asks about homes of which one row names the stair and another does not: 1幢 101 may be 1幢 1单元 101, or the home of another
// stair.
func (k *checker) compareStairs() {
	type home struct {
		key     string
		parking bool
	}
	without := func(l Line) home { return home{place(l).KeyWithoutStair(), l.Use == rules.Parking} }
	stairs := map[home][]int{}
	for i, d := range k.drafts {
		if d.line.Building != "" && d.line.Stair != "" && d.line.Room != "" {
			at := without(d.line)
			stairs[at] = append(stairs[at], i)
		}
	}
	if len(stairs) == 0 {
		return
	}
	for i := range k.drafts {
		d := &k.drafts[i]
		if d.line.Building == "" || d.line.Stair != "" || d.line.Room == "" {
			continue
		}
		choices, about := []table.Choice{{Value: answerNo, Label: "另有一处"}}, "stair\n"+d.line.Code
		for _, j := range stairs[without(d.line)] {
			other := k.drafts[j]
			if level, known := place(d.line).Level(); known {
				if its, known := place(other.line).Level(); known && its != level {
					continue
				}
			}
			if other.line.Code != d.line.Code {
				choices = append(choices, table.Choice{Value: other.line.Code, Label: fmt.Sprintf("就是%s的 %s", other.at(), shorten(other.line.Code))})
				about += "\n" + other.line.Code
			}
		}
		if len(choices) == 1 {
			continue
		}
		answer, _ := k.ask(table.Question{
			Row: d.row, Column: k.head(fieldStair), About: about, Choices: choices,
			Text: fmt.Sprintf("%s的 %s 没有写单元，同一幢里别的行写了单元，房号也是“%s”。是同一处吗？", d.at(), shorten(d.line.Code), shorten(d.line.Room)),
		})
		for _, j := range stairs[without(d.line)] {
			if answer != answerNo && k.drafts[j].line.Code == answer {
				k.blame(d, fieldRoom, d.line.Room, "与%s是同一处", k.drafts[j].at())
			}
		}
	}
}

// compareResidents finds residents who stand in the roll twice: they would vote twice.
func (k *checker) compareResidents() {
	people := seen{}
	for i := range k.drafts {
		d := &k.drafts[i]
		if !identified(d.line) || len(d.line.Owners) == 0 {
			continue
		}
		if first := people.add(ownerSet(d.line), i); first >= 0 {
			k.blame(d, fieldNames, d.line.Owners[0].Name, "与%s是同一人", k.drafts[first].at())
		}
	}
}

// compareBuyers checks the buyer keys against the owners. A key too many splits one buyer into two heads, a key too few makes two
// buyers one (最高法建筑物区分所有权解释第九条). The developer's units are one head whatever their keys.
func (k *checker) compareBuyers() {
	keyed, keyless, first := 0, 0, -1
	for i, d := range k.drafts {
		switch {
		case d.bad || byDeveloper(d.line) || len(d.line.Owners) == 0:
		case d.line.Buyer == "":
			keyless++
		default:
			if keyed++; first < 0 {
				first = i
			}
		}
	}
	if keyed == 0 {
		return
	}
	keys, owners := seen{}, seen{}
	for i := range k.drafts {
		d := &k.drafts[i]
		l := d.line
		if byDeveloper(l) || len(l.Owners) == 0 {
			continue
		}
		switch stray := keyed < keyless; { // the few are mistaken, not the many
		case stray && l.Buyer != "":
			k.blame(d, fieldBuyer, l.Buyer, "另有 %d 行没有填写买受人标识：请把这一格清空，填写证件号码；或者每行都填买受人标识", keyless)
			continue
		case stray:
			continue
		case l.Buyer == "":
			k.blame(d, fieldBuyer, "", "%s填写了买受人标识，这一行没有填写", k.drafts[first].at())
			continue
		}
		if first := keys.add(l.Buyer, i); first >= 0 && !sameOwners(k.drafts[first].line, l) {
			k.blame(d, fieldBuyer, l.Buyer, "与%s的买受人标识相同，业主却不同", k.drafts[first].at())
			continue
		}
		if !identified(l) {
			continue
		}
		if first := owners.add(ownerSet(l), i); first >= 0 && k.drafts[first].line.Buyer != l.Buyer {
			k.blame(d, fieldBuyer, l.Buyer, "与%s的业主相同，买受人标识却不同", k.drafts[first].at())
		}
	}
}

// sameOwners compares the owners of two units, by their names alone where an id is missing.
func sameOwners(a, b Line) bool {
	if identified(a) && identified(b) {
		return ownerSet(a) == ownerSet(b)
	}
	return ofOwners(a, func(o Owner) string { return identity.FoldName(o.Name) }) == ofOwners(b, func(o Owner) string { return identity.FoldName(o.Name) })
}

// ownerSet is one text for the owners with their ids, whatever their order.
func ownerSet(l Line) string { return ofOwners(l, ownerID) }

func ofOwners(l Line, what func(Owner) string) string {
	texts := make([]string, len(l.Owners))
	for i, o := range l.Owners {
		texts[i] = what(o)
	}
	slices.Sort(texts)
	return strings.Join(texts, "\n")
}

// ownerID is what tells an owner from all others: Person, or where there is none the name with the id.
func ownerID(o Owner) string {
	if o.Person != "" {
		return "\t" + o.Person
	}
	return o.Name + "\t" + o.ID
}
