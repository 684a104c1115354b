package elections

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// This file finds the people who sit on both committees of a community (交叉任职): that of its Party organisation, and
// the residents' committee. The two elections have no key in common, so names and identity numbers are compared.

// FindPartyResult calls the hook PartyResult of the procedure that has it. It returns nil if none has.
func FindPartyResult(ctx context.Context, hooks map[procedure.Kind]Hooks, community string) (*PartyRecord, error) {
	for _, h := range hooks {
		if h.PartyResult != nil {
			return h.PartyResult(ctx, community)
		}
	}
	return nil, nil
}

// Match says whether a resident is a member of the Party committee, and how that is known.
type Match int

// The results of comparing a resident with the Party committee.
const (
	NoMatch       Match = iota // no member has the name, or the identity numbers differ
	MatchInDoubt               // a member has the name, but may be a namesake
	MatchByName                // a member has the name, and no namesake is known
	MatchByNumber              // name and identity number agree
)

// IsFound reports whether the resident counts as a member.
func (m Match) IsFound() bool { return m >= MatchByName }

// Resident is a candidate or a member of a residents' committee, with what all records say of that person.
type Resident struct {
	Name string
	Profile
	Match       Match
	IsSecretary bool // the matching member is the Party secretary
	// DiffersFromRoll says that the typed identity number contradicts what the roll keeps of the voter's.
	DiffersFromRoll bool

	// number is the person's line of the roll, if there is one, with as much of the identity number as is known.
	number RollLine
}

// IsPartyMember reports whether the resident is known to be a Party member.
func (r Resident) IsPartyMember() bool { return r.Party == "secretary" || r.Party == "member" }

// DescribeResident describes a candidate or a member for all papers and tables. It completes the profile of a
// nomination from its identity number, from the voters' roll and from the approved result of the Party election, which
// may be nil. It takes nothing from somebody who may be a namesake.
func DescribeResident(name string, entered Profile, roll RollIndex, party *PartyRecord) Resident {
	r := Resident{Name: name, Profile: entered}
	ofCard := ProfileOfCard(entered.Card)
	r.Card = ofCard.Card
	r.Profile = r.completedBy(ofCard)

	if lines := roll.Find(name, entered.No); len(lines) == 1 {
		r.DiffersFromRoll = compareNumbers(r.Card, lines[0]) == NoMatch
		if !r.DiffersFromRoll {
			r.Profile, r.number = r.completedBy(lines[0].profile()), lines[0]
		}
	}
	r.number.ID = cmp.Or(r.Card, r.number.ID)

	if party != nil {
		r.addPartyResult(entered, len(roll[identity.BareName(name)]), *party)
	}
	return r
}

// addPartyResult compares r with the candidates of a Party election, and takes over what is known of the same person.
// bearers is how many voters have r's name.
func (r *Resident) addPartyResult(entered Profile, bearers int, party PartyRecord) {
	name, hasNamesake := r.Name, bearers > 1
	var same PartyCandidate
	for _, member := range party.Committee() {
		isSecretary := member.Name == party.Secretary
		match := compareNumbers(member.Card, r.number)
		switch {
		case identity.BareName(member.Name) != identity.BareName(name):
			continue
		case match != MatchInDoubt:
		case isSecretary && entered.Party == "secretary": // the nomination says which of the namesakes it is
			match = MatchByName
		case entered.Party == "none":
			match = NoMatch
		case !hasNamesake && r.Party != "none" && identity.SameName(member.Name, name):
			match = MatchByName
		}

		if match > r.Match {
			r.Match, r.IsSecretary = match, isSecretary
			same = member
		}
	}

	// No roll rules out a namesake, since a Party member need not be a voter. So a name alone gives no particulars.
	if r.Match == MatchByName && r.IsPartyMember() && !r.contradicts(same.profile()) {
		r.Profile = r.completedBy(same.profile())
	}

	// Every candidate of a Party election is a Party member, also one who has lost it.
	at := slices.IndexFunc(party.Profiles, func(c PartyCandidate) bool {
		hasName := identity.BareName(c.Name) == identity.BareName(name)
		return hasName && compareNumbers(c.Card, r.number) == MatchByNumber
	})
	isCandidate := at >= 0
	if isCandidate {
		r.Profile = r.completedBy(party.Profiles[at].profile())
	}

	switch {
	case r.Match.IsFound() && r.IsSecretary:
		r.Party = "secretary"
	case r.Match.IsFound(), isCandidate, r.Party == "secretary": // the result knows who is secretary now
		r.Party = "member"
	}
}

// compareNumbers compares a full identity number with what a line of the roll keeps of its own: the month of birth and
// the digits that are not masked. It returns MatchInDoubt if either is missing.
func compareNumbers(full string, line RollLine) Match {
	const serial = 4 // the last digits, which tell apart people who were born in one place
	card, why := identity.ParseCard(full)
	if why != "" || len(line.ID) != len(card.Number) {
		return MatchInDoubt
	}

	for at := range len(line.ID) {
		if line.ID[at] != '*' && line.ID[at] != card.Number[at] {
			return NoMatch
		}
	}
	if line.Born != "" && line.Born != card.Born.Start().Format(MonthLayout) {
		return NoMatch
	}
	if line.ID[len(line.ID)-serial:] != card.Number[len(card.Number)-serial:] {
		return MatchInDoubt
	}
	return MatchByNumber
}

// MonthLayout is the layout in which a month of birth is stored.
const MonthLayout = "2006-01"

// FormatMonth turns 1978-05 into 1978年5月. It returns "" for any other text.
func FormatMonth(stored string) string {
	month, err := time.Parse(MonthLayout, stored)
	if err != nil {
		return ""
	}
	return month.Format("2006年1月")
}

// Committee returns the elected members with their particulars. A write-in has only a name.
func (r PartyRecord) Committee() []PartyCandidate {
	return slicex.Map(r.Members, func(name string) PartyCandidate {
		member := slicex.First(r.Profiles, func(c PartyCandidate) bool { return identity.SameName(c.Name, name) })
		member.Name = name
		return member
	})
}
