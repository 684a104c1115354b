package electorate

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/elections"
	"gongzhi/rules/identity"
)

// This file tracks the people who were struck off (removed from) the voters' roll after its publication, and matches
// them with the objections that contest their removal.

// Struck is a person who was on the published roll, and is not on its newest version.
type Struck struct {
	Elector
	Key string    `json:"key" doc:"the key that names the person in a correction that restores him; his number may have been given to another"`
	Why string    `json:"why"`
	By  string    `json:"by"`
	At  time.Time `json:"at"`
	// IsNumberReused reports that a later import has given the person's number to somebody else.
	IsNumberReused bool `json:"-"`
}

// FindObjector returns the person of struck whose removal an objection contests: the one with its number or, if it has
// none, the only one with the objector's name. A reused number means its new holder, unless the objector has the name
// of the former one. An objection that is older than a removal does not contest it.
func FindObjector(struck []Struck, o Appeal) (Struck, bool) {
	meant := slices.DeleteFunc(slices.Clone(struck), func(s Struck) bool {
		hasNumber, hasName := s.No == elections.RollNumber(o.Voter), identity.SameName(s.Name, o.Who)
		isMeant := (hasNumber && (hasName || !s.IsNumberReused)) || (o.Voter == "" && hasName)
		return !isMeant || s.At.After(o.At)
	})
	if len(meant) != 1 {
		return Struck{}, false
	}
	return meant[0], true
}

// CountUnheeded returns how many objections were upheld but not acted on: the person is still struck off, or the roll
// has not changed since the objection. versions are sorted newest first.
func CountUnheeded(objections []Appeal, struck []Struck, versions []Edition) (n int) {
	for _, o := range objections {
		_, isStruck := FindObjector(struck, o)
		if o.Upheld && (isStruck || (len(versions) > 0 && versions[0].At.Before(o.At))) {
			n++
		}
	}
	return n
}

// LoadStruckTest returns a test for the names that mean one of struck, and nobody on the newest roll.
func LoadStruckTest(ctx context.Context, r Reader, number string, struck []Struck) (elections.StruckTest, error) {
	var names []string
	var removed []elections.RollLine
	for _, s := range struck {
		names = append(names, s.Name)
		removed = append(removed, elections.RollLine{No: s.No, Name: s.Name, Group: s.Group, Home: s.Home})
	}
	lines, err := r.Namesakes(ctx, number, names)
	everybody := elections.IndexRoll(slices.Concat(lines, removed))
	isOnRoll := func(l elections.RollLine) bool { return slices.Contains(lines, l) }
	return func(name, no string) bool {
		meant := everybody.Find(name, no)
		return len(meant) > 0 && !slices.ContainsFunc(meant, isOnRoll)
	}, err
}
