package papers

import (
	"cmp"
	"context"

	"gongzhi/procedure/election/electing"
	"gongzhi/procedure/slicex"
	"gongzhi/rules/identity"
)

// partyLabels are the words for the values of Party membership (政治面貌).
var partyLabels = map[string]string{"secretary": "中共党员", "member": "中共党员", "none": "非中共党员"}

// loadParticulars returns a function that completes a person's Party membership and month of birth from the roll and
// from the result of the Party election, as the statistics do. names are the people whom it will be asked about.
func (s Source) loadParticulars(
	ctx context.Context, e election, names []string,
) (func(electing.Person) electing.Person, error) {
	lines, err := s.Rolls.Namesakes(ctx, e.kase.Number, names)
	if err != nil {
		return nil, err
	}
	party, err := electing.FindPartyResult(ctx, s.Hooks, e.Community)
	if err != nil {
		return nil, err
	}

	roll := electing.IndexRoll(lines)
	return func(p electing.Person) electing.Person {
		entered := electing.Profile{No: p.No, Party: p.Party}
		known := electing.DescribeResident(p.Name, entered, roll, party)
		p.Party = known.Party
		p.Born = cmp.Or(p.Born, electing.FormatMonth(known.Born))
		return p
	}, nil
}

// completeWinners completes the particulars of the winners, in place. If the roll gives a month of birth, it logs that
// the document with this title has read the roll.
func (s Source) completeWinners(ctx context.Context, e election, title string, winners []Elected) error {
	complete, err := s.loadParticulars(ctx, e, slicex.Map(winners, func(m Elected) string { return m.Name }))
	if err != nil {
		return err
	}

	isRollRead := false
	for i, m := range winners {
		nominee := slicex.First(e.People, func(p electing.Person) bool { return identity.SameName(p.Name, m.Name) })
		p := complete(electing.Person{Name: m.Name, No: nominee.No, Party: nominee.Party, Born: m.Born})
		winners[i].Party, winners[i].Born = partyLabels[p.Party], p.Born
		isRollRead = isRollRead || p.Born != m.Born
	}

	if !isRollRead {
		return nil
	}
	return s.Readings.RecordPrinting(ctx, e.kase.Case, title, "")
}
