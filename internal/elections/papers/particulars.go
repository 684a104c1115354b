package papers

import (
	"cmp"
	"context"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// knownPeople are the records from which the papers of an election complete a person, as the statistics do.
type knownPeople struct {
	entered map[string]elections.Profile // by name, as far as the reader may see the form
	roll    elections.RollIndex
	party   *elections.PartyRecord
	// readsPartyCards says whether the reader may see the identity numbers in the Party election itself.
	readsPartyCards bool
}

// loadKnownPeople reads the records about the people with some names.
func (s Source) loadKnownPeople(ctx context.Context, e election, names []string) (k knownPeople, err error) {
	if k.entered, err = s.Hooks[e.kase.Kind].Profiles(e.kase.Form); err != nil {
		return k, err
	}
	if k.party, err = elections.FindPartyResult(ctx, s.Hooks, e.Community); err != nil {
		return k, err
	}
	if k.party != nil {
		if k.readsPartyCards, err = s.MayReadCards(ctx, k.party.Case); err != nil {
			return k, err
		}
	}

	lines, err := s.Rolls.Bearers(ctx, e.kase.Number, names)
	k.roll = elections.IndexRoll(lines)
	return k, err
}

// describe returns what the reader may know of a person.
func (k knownPeople) describe(name string, entered elections.Profile) (p elections.Profile, isCardWithheld bool) {
	return DescribeToReader(name, entered, k.roll, k.party, k.readsPartyCards)
}

// DescribeToReader is elections.DescribeResident for the papers and the roster. An identity number of the Party
// election, and the month of birth that only it tells, are for those who may read it there. isCardWithheld says that
// one was left out.
func DescribeToReader(
	name string,
	entered elections.Profile,
	roll elections.RollIndex,
	party *elections.PartyRecord,
	readsPartyCards bool,
) (p elections.Profile, isCardWithheld bool) {
	p = elections.DescribeResident(name, entered, roll, party).Profile
	if readsPartyCards {
		return p, false
	}

	own := elections.DescribeResident(name, entered, roll, nil)
	isCardWithheld = p.Card != own.Card
	p.Card, p.Born = own.Card, own.Born
	return p, isCardWithheld
}

// complete returns p with the particulars that the nomination has left open.
func (k knownPeople) complete(p elections.Person) elections.Person {
	entered := k.entered[p.Name]
	entered.No, entered.Party = p.No, p.Party
	known, _ := k.describe(p.Name, entered)
	p.Party, p.Affiliation = known.Party, known.Affiliation
	p.Sex = cmp.Or(p.Sex, known.SexLabel())
	p.Born = cmp.Or(p.Born, elections.FormatMonth(known.Born))
	p.Education = cmp.Or(p.Education, known.Education)
	return p
}

// describeWithheld returns the note on a paper whose columns are blank because the reader may not see them. readers
// are those who can print the whole paper.
func describeWithheld(columns, readers string) string {
	return columns + "涉及个人信息，打印人无权查看，本表未予显示。完整表格可由" + readers + "打印。"
}

// readsWinnersBirths reports whether the user may read the roll, or was the election's clerk until it closed. In a
// version that does not withhold births, everybody reads them.
func (s Source) readsWinnersBirths(ctx context.Context, e election, wasLastClerk bool) (bool, error) {
	if wasLastClerk || !elections.WithholdsBirths(e.kase.Procedure) {
		return true, nil
	}

	refusal := s.checkVoterAccess(ctx, e.kase)
	if procedure.AsError(refusal) != nil {
		return false, nil
	}
	return refusal == nil, refusal
}

// completeWinners fills in the particulars of c's members from their rows, and notes if their months of birth are
// withheld. If it adds such a month, it logs that the document with this title has read the roll.
func (s Source) completeWinners(ctx context.Context, e election, title string, c *NewCommittee) error {
	wasLastClerk, err := s.WasLastClerk(ctx, e.kase.Case)
	if err != nil {
		return err
	}
	stored, err := s.StoredForm(ctx, e.kase.Number)
	if err != nil {
		return err
	}
	if wasLastClerk { // she could read the private fields until the case closed
		e.kase.Form = stored
	}
	entered, err := s.Hooks[e.kase.Kind].Profiles(stored)
	if err != nil {
		return err
	}

	readsBirths, err := s.readsWinnersBirths(ctx, e, wasLastClerk)
	if err != nil {
		return err
	}
	if !readsBirths {
		c.Remarks = append(c.Remarks, describeWithheld("出生年月", "选举委员会、本件经办人或街道社区办"))
	}

	winners := c.Members
	known, err := s.loadKnownPeople(ctx, e, slicex.Map(winners, func(m Elected) string { return m.Name }))
	if err != nil {
		return err
	}

	isRollRead := false
	for i, m := range winners {
		nominee := slicex.First(e.People, func(p elections.Person) bool { return identity.SameName(p.Name, m.Name) })
		row := DescribeMember(m.Name, entered[cmp.Or(nominee.Name, m.Name)], m.Sex == "女", known.roll, known.party)
		winners[i].Sex, winners[i].Education = row.SexLabel(), row.Education
		winners[i].Party, winners[i].PartyPost = row.PartyLabel(), row.PartyPost

		// Without a hidden identity number, a namesake's line of the roll may seem to fit.
		nominee.Name = m.Name
		born := known.complete(nominee).Born
		if readsBirths && born == elections.FormatMonth(row.Born) {
			winners[i].Born = born
			isRollRead = isRollRead || born != m.Born
		}
	}

	if !isRollRead {
		return nil
	}
	return s.Readings.RecordPrinting(ctx, e.kase.Case, title, "")
}
