package election

import (
	"context"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file finds the winners and nominees who are missing from the roll, the official list of voters. A write-in is
// a person who was not a candidate, and whose name voters have written on the ballot paper.

// findUnlistedWinners returns the winners who were struck off the roll, and the elected write-ins who are missing from
// a roll of all voters. It leaves out a candidate who was never on the roll, whom the street has vetted. It returns nil
// if no roll was imported.
func (i Shared) findUnlistedWinners(
	ctx context.Context, number string, raw []byte, elected []string,
) (unlisted []string, err error) {
	f, err := i.parse(raw)
	if err != nil {
		return nil, err
	}

	voters, err := i.VotersOn(ctx, number)
	if err != nil || voters == 0 {
		return nil, err
	}
	listed, err := i.Namesakes(ctx, number, elected)
	if err != nil {
		return nil, err
	}

	struck, err := i.StruckOff(ctx, number, elected)
	if err != nil {
		return nil, err
	}

	roll, struckOff := elections.IndexRoll(listed), elections.IndexRoll(struck)
	for _, name := range elected {
		p, at := Person{Name: name}, slices.IndexFunc(f.People, func(p Person) bool { return p.Name == name })
		if at >= 0 {
			p = f.People[at]
		}
		if len(roll.Find(p.typedName(), p.No)) == 0 &&
			(len(struckOff.Find(p.typedName(), p.No)) > 0 || (at < 0 && f.Mode == rules.AllVoters)) {
			unlisted = append(unlisted, name)
		}
	}

	return unlisted, nil
}

// countUnlistedNominees counts the nominees who are missing from an imported roll of all voters.
func (f Form) countUnlistedNominees(
	ctx context.Context,
	rolls elections.Electorates,
	number string,
) (n int, err error) {
	if f.Mode != rules.AllVoters {
		return 0, nil
	}
	lines, err := rolls.Namesakes(ctx, number, slicex.Map(f.People, Person.typedName))
	roll := elections.IndexRoll(lines)
	return slicex.Count(f.People, func(p Person) bool { return len(roll.Find(p.typedName(), p.No)) == 0 }), err
}
