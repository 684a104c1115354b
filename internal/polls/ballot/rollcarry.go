package ballot

import (
	"context"
	"slices"

	"gongzhi/rules/identity"
)

// This file carries a roll from an earlier poll to a new one. Each poll has its own key for the digests in
// Owner.Person, and the identity numbers behind them are not stored, so the new poll cannot have the same digests as
// an import of the file would give it.

// HasUsableRoll reports whether p has a roll that was imported for its present way of counting.
func (p Poll) HasUsableRoll() bool { return p.Roll > p.OutdatedRoll }

// CarryOver changes the lines of another poll's roll into lines of the poll that has this key. Who is one person stays
// as it was. An owner whom name and masked number identify loses the digest, so that a later file can still be matched
// with him. Every other digest is replaced, so that none links the two rolls.
func CarryOver(lines []Line, key identity.Key) {
	var people pairing
	for _, l := range lines {
		for _, o := range l.Owners {
			people.add(o.Name+"\t"+o.ID, ownerID(o))
		}
	}

	for _, l := range lines {
		for i, o := range l.Owners {
			switch {
			case o.Person == "":
			case o.ID != "" && people.isOneToOne(o.Name+"\t"+o.ID, ownerID(o)):
				l.Owners[i].Person = ""
			default:
				l.Owners[i].Person = key.Digest("text", o.Person)
			}
		}
	}
}

// withDigestsOf returns lines in which each owner has the digest that he has in a stored version of the roll, unless
// the two disagree on whether he is the same person as another. A file can then be compared with a carried roll.
func withDigestsOf(ctx context.Context, r Reader, number string, version int, lines []Line) ([]Line, error) {
	stored := map[string]Owner{}
	for l, err := range iterateRollLines(ctx, r, number, version) {
		if err != nil {
			return nil, err
		}
		for _, o := range l.Owners {
			stored[ownerLineKey(l.Code, o)] = o
		}
	}

	var people pairing
	for _, l := range lines {
		for _, o := range l.Owners {
			if was, isStored := stored[ownerLineKey(l.Code, o)]; isStored {
				people.add(personOnLine(l, was), personOnLine(l, o))
			}
		}
	}

	lines = slices.Clone(lines)
	for at, l := range lines {
		lines[at].Owners = slices.Clone(l.Owners)
		for i, o := range l.Owners {
			was, isStored := stored[ownerLineKey(l.Code, o)]
			if isStored && people.isOneToOne(personOnLine(l, was), personOnLine(l, o)) {
				lines[at].Owners[i].Person = was.Person
			}
		}
	}
	return lines, nil
}

// personOnLine returns the key under which an owner is counted. One without number and digest is nobody's namesake.
func personOnLine(l Line, o Owner) string {
	if o.ID == "" && o.Person == "" {
		return ownerID(o) + l.Code
	}
	return ownerID(o)
}

// pairing records which keys of two kinds occur together. Its zero value is empty.
type pairing struct {
	seen        map[[2]string]bool
	left, right map[string]int // the number of partners of each key
}

func (p *pairing) add(left, right string) {
	if p.seen == nil {
		*p = pairing{seen: map[[2]string]bool{}, left: map[string]int{}, right: map[string]int{}}
	}
	if pair := [2]string{left, right}; !p.seen[pair] {
		p.seen[pair] = true
		p.left[left]++
		p.right[right]++
	}
}

// isOneToOne reports whether the keys of a recorded pair occur only with each other.
func (p *pairing) isOneToOne(left, right string) bool {
	return p.left[left] == 1 && p.right[right] == 1
}
