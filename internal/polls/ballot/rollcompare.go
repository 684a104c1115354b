package ballot

import (
	"slices"
	"strings"

	"gongzhi/internal/roll"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This step of a roll import compares the lines of the voter list with each other, so that no home or person is
// counted twice.

// rejectConflictingLines finds which owners are the same person, and rejects duplicates, inconsistent buyer keys and
// minors who cannot vote. Rejected lines are compared too, so that all duplicates show.
func (ch *checker) rejectConflictingLines() {
	codes := make(firstSeen, len(ch.drafts))
	for i, d := range ch.drafts {
		if first := codes.add(d.line.Code, i); first >= 0 {
			ch.rejectDraft(d, ch.codeField(d), "与%s重复", ch.drafts[first].row.At())
		}
	}

	ch.rejectDuplicateHomes()
	ch.identifyPeople()
	switch ch.Counting {
	case rules.ByOwner:
		ch.checkBuyerKeys()
		ch.checkGuardians()
	case rules.ByHousehold:
		ch.checkAges()
	case rules.ByResident:
		ch.rejectDuplicateResidents()
		ch.checkAges()
	}
}

// codeField returns the field from which a line's code was taken.
func (ch *checker) codeField(d *draft) field {
	if d.row.IsStored() || ch.text(d.row, fieldCode) != "" {
		return fieldCode
	}
	return fieldRoom
}

// firstSeen maps each text to the index of its first occurrence.
type firstSeen map[string]int

// add records text at index i, and returns the index of an earlier occurrence or -1. It ignores the empty text.
func (s firstSeen) add(text string, i int) int {
	if text == "" {
		return -1
	}
	if first, ok := s[text]; ok {
		return first
	}
	s[text] = i
	return -1
}

// addressOf returns the address of a line's home. The code stands in for a missing room.
func addressOf(l Line) identity.Place {
	if l.Room == "" {
		return identity.Place{Building: l.Building, Stair: l.Stair, Room: l.Code}
	}
	return identity.Place{Building: l.Building, Stair: l.Stair, Floor: l.Floor, Room: l.Room}
}

// rejectDuplicateHomes unifies the spelling of each building in the drafts, and rejects homes that are listed under two
// codes and so would count twice. In a roll of residents, who share homes, it only unifies the spelling.
func (ch *checker) rejectDuplicateHomes() {
	homes := roll.Homes{
		Table:  ch.Table,
		Places: ch.addressColumns(),
		Twice:  func(first *roll.Home) string { return "与" + first.Row.At() + "为同一处房屋" },
	}

	placed := slices.DeleteFunc(slices.Clone(ch.drafts), func(d *draft) bool { return d.line.Building == "" })
	homes.All = make([]*roll.Home, 0, len(placed))
	for _, d := range placed {
		homes.All = append(homes.All, &roll.Home{
			Place:   addressOf(d.line),
			Row:     d.row,
			Code:    d.line.Code,
			Use:     string(d.line.Use),
			Parking: d.line.Use == rules.Parking,
		})
	}

	if ch.Counting == rules.ByResident {
		homes.NameBuildings()
	} else {
		homes.Compare()
	}

	for i, d := range placed {
		d.line.Building = homes.All[i].Building
	}
}

// rejectDuplicateResidents rejects the later rows of a resident who is listed twice.
func (ch *checker) rejectDuplicateResidents() {
	people := firstSeen{}
	for i, d := range ch.drafts {
		if len(d.line.Owners) == 0 || d.line.Owners[0].ID+d.line.Owners[0].Person == "" {
			continue
		}
		if first := people.add(ownerSetKey(d.line), i); first >= 0 {
			ch.rejectDraft(d, fieldNames, "与%s为同一人", ch.drafts[first].row.At())
		}
	}
}

// checkBuyerKeys rejects lines whose buyer key (Line.Buyer) would split one buyer or merge two
// (最高法建筑物区分所有权解释第九条). If only some lines have a key, it rejects those with or those without, whichever
// are fewer. It skips the units for which the developer votes.
func (ch *checker) checkBuyerKeys() {
	keyed := 0
	keyless := 0
	first := -1
	for i, d := range ch.drafts {
		switch {
		case d.row.Rejected() || isVotedByDeveloper(d.line) || len(d.line.Owners) == 0:
		case d.line.Buyer == "":
			keyless++
		default:
			keyed++
			if first < 0 {
				first = i
			}
		}
	}

	if keyed == 0 {
		return
	}

	keys, owners := firstSeen{}, firstSeen{}
	for i, d := range ch.drafts {
		l := d.line
		if isVotedByDeveloper(l) || len(l.Owners) == 0 {
			continue
		}

		switch stray := keyed < keyless; { // the few are mistaken, not the many
		case stray && l.Buyer != "":
			ch.rejectDraft(d, fieldBuyer,
				"另有 %d 行未填写买受人标识：请清空本单元格并填写证件号码，或为每行填写买受人标识", keyless)
			continue
		case stray:
			continue
		case l.Buyer == "":
			ch.rejectDraft(d, fieldBuyer, "%s已填写买受人标识，本行未填写", ch.drafts[first].row.At())
			continue
		}

		if first := keys.add(l.Buyer, i); first >= 0 && !sameOwners(ch.drafts[first].line, l) {
			ch.rejectDraft(d, fieldBuyer, "与%s的买受人标识相同，但业主不同", ch.drafts[first].row.At())
			continue
		}
		if !hasAllOwnerIDs(l) {
			continue
		}

		if first := owners.add(ownerSetKey(l), i); first >= 0 && ch.drafts[first].line.Buyer != l.Buyer {
			ch.rejectDraft(d, fieldBuyer, "与%s的业主相同，但买受人标识不同", ch.drafts[first].row.At())
		}
	}
}

// sameOwners reports whether two lines have the same set of owners. If any owner lacks an id, it
// compares only the names.
func sameOwners(a, b Line) bool {
	if hasAllOwnerIDs(a) && hasAllOwnerIDs(b) {
		return ownerSetKey(a) == ownerSetKey(b)
	}
	return joinSortedOwners(a, func(o Owner) string {
		return identity.FoldName(o.Name)
	}) == joinSortedOwners(b, func(o Owner) string { return identity.FoldName(o.Name) })
}

// ownerSetKey returns a key that identifies the set of a line's owners, whatever their order.
func ownerSetKey(l Line) string { return joinSortedOwners(l, ownerID) }

// joinSortedOwners applies what to each owner of a line, and joins the sorted results.
func joinSortedOwners(l Line, what func(Owner) string) string {
	texts := l.mapOwners(what)
	slices.Sort(texts)
	return strings.Join(texts, "\n")
}

// ownerID returns the key that identifies an owner: Person, or else the name with the id.
func ownerID(o Owner) string {
	if o.Person != "" {
		return "\t" + o.Person
	}
	return o.Name + "\t" + o.ID
}
