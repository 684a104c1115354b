package ballot

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file turns the lines of a roll (one for each property, household or resident) into numbered voters when the
// roll is made final. Lines that count as one voter, such as the homes of one owner, form one "head".

// DeveloperName is the default name of the developer, used if no line names it.
const DeveloperName = "建设单位"

// DeliveryOrder returns the indexes of the lines in delivery order for letters: by building, stair, floor and room,
// comparing numbers numerically. Lines without an address are sorted by code.
func DeliveryOrder(lines []Line) []int32 {
	order, keys := make([]int32, len(lines)), make([]string, len(lines)) // sort indexes: a roll may be large
	for i, l := range lines {
		order[i] = int32(i)
		keys[i] = identity.Place{Building: l.Building, Stair: l.Stair, Floor: l.Floor, Room: l.Room}.Order() +
			identity.Order(l.Code)
	}
	slices.SortFunc(order, func(a, b int32) int {
		if by := strings.Compare(keys[a], keys[b]); by != 0 {
			return by
		}
		return strings.Compare(lines[a].Code, lines[b].Code)
	})
	return order
}

// groupLinesIntoHeads groups the n lines of a roll, given in roll order, into one entry (head) for each voter. It also
// returns the lines for a second pass, reduced to the fields that newVoter needs.
func groupLinesIntoHeads(lines iter.Seq2[Line, error], n int, o rules.RollOptions) (rules.Roll, iter.Seq[Line], error) {
	units := make([]rules.RollUnit, 0, n)
	var kept packedLines
	kept.all.Grow(n * typicalPackedSize)

	for l, err := range lines {
		if err != nil {
			return rules.Roll{}, nil, err
		}
		kept.add(l)
		u := newRollUnit(l, o)
		u.Place = int64(len(units) + 1)
		units = append(units, u)
	}

	roll, err := countUnits(units, o)
	for i := range roll.Entries {
		roll.Entries[i].Owners = nil // they would stay in memory as long as the heads
	}
	return roll, kept.lines(), err
}

// iterateVoters yields a voter for each entry of roll once all its lines are read, so not always in the order of voter
// numbers. lines and roll must be the results of groupLinesIntoHeads.
func iterateVoters(number string, lines iter.Seq[Line], roll rules.Roll, s Secret) iter.Seq2[Voter, error] {
	return func(yield func(Voter, error) bool) {
		keys := s.deriver()
		further := map[string]int{} // heads by the codes of their units after the first
		for i, e := range roll.Entries {
			for _, code := range e.Units[1:] {
				further[code] = i
			}
		}

		come := map[int][]Line{} // the lines of a head with more units than have come
		next := 0                // the head whose first unit has not come
		var mine []Line
		for l := range lines {
			i, counts := further[l.Code]
			if !counts && next < len(roll.Entries) && roll.Entries[next].Key == l.Code {
				i, counts = next, true
				next++
			}

			if !counts {
				continue // excluded
			}
			e := roll.Entries[i]
			if len(come[i])+1 < len(e.Units) {
				come[i] = append(come[i], l)
				continue
			}

			mine = append(append(mine[:0], come[i]...), l)
			delete(come, i)
			v, err := newVoter(e, mine, roll.Counting)
			if err != nil {
				yield(Voter{}, err)
				return
			}

			v.No = VoterNo(i+1, len(roll.Entries))
			v.Pseudonym = keys.pseudonym(number, v.No)
			if !yield(v, nil) {
				return
			}
		}
	}
}

// VoterNo returns the number of the nth of all voters, padded so that numbers sort as text.
func VoterNo(n, all int) string {
	no := strconv.Itoa(n)
	return strings.Repeat("0", max(4, len(strconv.Itoa(all)))-len(no)) + no
}

// newRollUnit converts a line for rules.CountRoll. The buyer key identifies the buyer; without one the owners do. An
// owner without an id cannot be matched with the owners of other units, so that unit is counted alone.
func newRollUnit(l Line, o rules.RollOptions) rules.RollUnit {
	u := rules.RollUnit{Code: l.Code, Area: l.Area, Use: l.Use}
	if o.Counting != rules.ByOwner {
		// Fields that only an owners' roll may have are passed on, so that CountRoll refuses them.
		u.Developer = l.Developer
		return u
	}

	u.Developer = isVotedByDeveloper(l)
	if l.Buyer != "" {
		u.Owners = append(u.Owners, "buyer\t"+l.Buyer)
	}

	if l.Buyer == "" || o.BuyerKey == rules.AnySharedOwner {
		for _, owner := range l.Owners {
			id := "owner\t" + ownerID(owner)
			if owner.ID == "" && owner.Person == "" {
				id += l.Code
			}
			u.Owners = append(u.Owners, id)
		}
	}

	if l.Developer && len(u.Owners) == 0 { // an unsold unit needs no name
		u.Owners = []string{DeveloperName}
	}
	return u
}

// newVoter builds the voter of entry e, without number or pseudonym. It refuses lines that name
// different people to vote.
func newVoter(e rules.RollEntry, lines []Line, counting rules.Counting) (Voter, error) {
	v := Voter{Key: e.Key, Units: e.Units, Building: lines[0].Building, Weight: e.Weight, Developer: e.Developer}
	people := lines
	if e.Developer {
		// The buyer of a unit that is not delivered neither votes nor speaks for the developer.
		people = slices.DeleteFunc(slices.Clone(lines), func(l Line) bool { return !l.Developer })
	}

	from, named := "", map[string]bool{}
	for _, l := range people {
		for _, o := range l.Owners {
			if !slices.Contains(v.Names, o.Name) && (o.Person == "" || !named[o.Person]) {
				v.Names = append(v.Names, o.Name)
			}
			named[o.Person] = true
		}
		v.Contact = cmp.Or(v.Contact, l.Contact)
		speaker := cmp.Or(l.Guardian, l.Voter)
		switch {
		case speaker == "" || (v.Speaker != "" && identity.SameName(speaker, v.Speaker)):
		case v.Speaker != "":
			return Voter{}, refuse(procedure.Invalid, CodeRollSpeaker,
				"%s与%s为同一买受人，但投票人不同（%s、%s），请买受人先确定一名投票人", from, l.Code, v.Speaker, speaker)
		default:
			v.Speaker, from = speaker, l.Code
		}
	}

	if e.Developer && len(v.Names) == 0 {
		v.Names = []string{DeveloperName}
	}
	if v.Speaker == "" && len(v.Names) == 1 {
		v.Speaker = v.Names[0] // joint owners have still to choose one of them
	}

	v.Address = formatAddress(lines[0])
	code := e.Key
	if counting == rules.ByResident {
		code = homeCode(code, lines[0].Room)
	}

	v.Masked = maskCode(code)
	if n := len(lines); n > 1 {
		v.Address += fmt.Sprintf("等%d处", n)
		v.Masked += fmt.Sprintf("等%d处", n)
	}

	v.Masked += " " + maskNames(v)
	return v, nil
}

// formatAddress returns a unit's address, such as 1号楼1单元101室, or its code if it has no room.
func formatAddress(l Line) string {
	var b strings.Builder
	for _, part := range []struct{ text, word string }{{l.Building, "号楼"}, {l.Stair, "单元"}, {l.Room, "室"}} {
		switch {
		case part.text == "":
		case isDigits(part.text):
			b.WriteString(part.text + part.word)
		default:
			b.WriteString(part.text)
		}
	}
	if l.Room == "" {
		return l.Code
	}
	return b.String()
}

// homeCode returns a resident's code without the serial number that follows the room, if it has one:
// 1-101-2 becomes 1-101.
func homeCode(code, room string) string {
	const roomWords = "号室"
	room = strings.TrimRight(room, roomWords)
	home := code[:max(0, strings.LastIndex(code, "-"))]
	home = strings.TrimRight(home, roomWords)
	if room != "" && strings.HasSuffix(home, room) {
		return home
	}
	return code
}

// maskCode replaces the last two characters of a unit's code with stars: 1-1-101 becomes 1-1-1**.
// The word that marks a parking space is not counted.
func maskCode(code string) string {
	if number, isParking := strings.CutSuffix(code, "车位"); isParking {
		return maskCode(number) + "车位"
	}
	last := []rune(code[strings.LastIndex(code, "-")+1:])
	keep := max(0, len(last)-2)
	return code[:len(code)-len(string(last))] + string(last[:keep]) + "**"
}

// maskNames returns a voter's first three names with the given names hidden, or DeveloperName for the developer,
// which is a company.
func maskNames(v Voter) string {
	if v.Developer {
		return DeveloperName
	}
	const most = 3
	text := strings.Join(slicex.Map(v.Names[:min(most, len(v.Names))], identity.MaskName), "、")
	if len(v.Names) > most {
		text += fmt.Sprintf("等%d人", len(v.Names))
	}
	return text
}
