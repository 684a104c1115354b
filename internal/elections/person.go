package elections

import (
	"cmp"
	"context"
	"maps"
	"regexp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// A person is typed once. This file completes what was entered about a candidate from the other records of the
// community: the voters' roll, and the election of its other committee.

// BirthColumn returns the column of a form in which a nominee's month of birth is typed.
func BirthColumn() procedure.RollNames { return procedure.RollNames{Table: "people", Column: "born"} }

// IsBirthColumn reports whether c is BirthColumn.
func IsBirthColumn(c procedure.RollNames) bool { return c.Path() == BirthColumn().Path() }

// WithholdsBirths reports whether only the readers of the roll get a nominee's month of birth in p's version.
func WithholdsBirths(p procedure.Procedure) bool {
	return slices.ContainsFunc(p.Withheld.Names, IsBirthColumn)
}

// completedBy returns p with each unknown value taken from other. The number on the roll stays as it was entered.
func (p Profile) completedBy(other Profile) Profile {
	p.Sex = cmp.Or(p.Sex, other.Sex)
	p.Party = cmp.Or(p.Party, other.Party)
	p.Hukou = cmp.Or(p.Hukou, other.Hukou)
	p.Born = cmp.Or(p.Born, other.Born)
	p.Card = cmp.Or(p.Card, other.Card)
	p.Education = cmp.Or(p.Education, other.Education)
	p.Affiliation = cmp.Or(p.Affiliation, other.Affiliation)
	return p
}

// contradicts reports whether p and other state a different sex or month of birth.
func (p Profile) contradicts(other Profile) bool {
	differ := func(a, b string) bool { return a != "" && b != "" && a != b }
	return differ(p.Sex, other.Sex) || differ(p.Born, other.Born)
}

// ProfileOfCard returns a typed identity number with the sex and the month of birth that it tells. An invalid number
// gives the zero value.
func ProfileOfCard(typed string) Profile {
	const sexDigit = 16 // odd for a man
	card, why := identity.ParseCard(typed)
	if why != "" {
		return Profile{}
	}
	return Profile{
		Card: card.Number,
		Born: card.Born.Start().Format(MonthLayout),
		Sex:  []string{"female", "male"}[card.Number[sexDigit]%2],
	}
}

// SexLabel returns the Chinese word for the sex, or "" if that is unknown.
func (p Profile) SexLabel() string { return map[string]string{"female": "女", "male": "男"}[p.Sex] }

// maskedCard matches a resident's identity number as a roll shows it. Its group is the digit that is odd for a man.
var maskedCard = regexp.MustCompile(`^[1-9]\d{5}\*{8}\d\d(\d)[\dX]$`)

// KnownSex returns the sex that the roll states, or else the one that the masked identity number shows, or "".
func (l RollLine) KnownSex() string {
	match := maskedCard.FindStringSubmatch(l.ID)
	if l.Sex != "" || match == nil {
		return l.Sex
	}
	return []string{"female", "male"}[match[1][0]%2]
}

func (l RollLine) profile() Profile {
	return Profile{
		Sex:         l.KnownSex(),
		Party:       l.Party,
		Hukou:       l.Hukou,
		Born:        l.Born,
		Education:   l.Education,
		Affiliation: l.Affiliation,
	}
}

// profile returns what the Party election itself says of its candidate, who is always a Party member.
func (c PartyCandidate) profile() Profile {
	p := ProfileOfCard(c.Card)
	p.Party, p.Education = "member", c.Education
	return p
}

// Residents is what a community's latest election of its residents' committee knows of some people.
type Residents struct {
	Case, Title string // the election whose roll was read; empty if the community has none
	Roll        RollIndex
	// ListsEverybody is true for a roll of all voters. Any other may lack the namesakes of its voters.
	ListsEverybody bool
	// Nominees has what the election's form says of each, by name.
	Nominees map[string]Profile
}

// FindResidents calls the hook Residents of the procedure that has it. It returns the zero value if none has.
func FindResidents(
	ctx context.Context, hooks map[procedure.Kind]Hooks, community string, names []string,
) (Residents, error) {
	for _, h := range hooks {
		if h.Residents != nil {
			return h.Residents(ctx, community, names)
		}
	}
	return Residents{}, nil
}

// DescribePartyCandidate is DescribeResident for a candidate or a member of a Party committee. It adds nothing unless
// the identity number, or else a name that nobody shares, points to one resident.
func (r Residents) DescribePartyCandidate(c PartyCandidate) Profile {
	own := c.profile()
	bearers := r.listBearers(c.Name)
	meant := slicex.Filter(bearers, func(b Resident) bool {
		if match := compareNumbers(own.Card, b.number); match != MatchInDoubt {
			return match == MatchByNumber
		}
		_, isNominee := r.Nominees[b.Name]
		hasNoNamesake := len(bearers) == 1 && (r.ListsEverybody || (isNominee && b.IsPartyMember()))
		isPossible := b.Party != "none" && !own.contradicts(b.Profile)
		return hasNoNamesake && isPossible && identity.SameName(b.Name, c.Name)
	})

	if len(meant) != 1 {
		return own
	}
	return own.completedBy(meant[0].Profile)
}

// WithoutCards returns r without the nominees' identity numbers.
func (r Residents) WithoutCards() Residents {
	r.Nominees = maps.Clone(r.Nominees)
	for name, p := range r.Nominees {
		p.Card = ""
		r.Nominees[name] = p
	}
	return r
}

// listBearers returns the nominees and the other voters who have a name, with any remark or none.
func (r Residents) listBearers(name string) (bearers []Resident) {
	bare := identity.BareName(name)
	for _, nominee := range slices.Sorted(maps.Keys(r.Nominees)) {
		if identity.BareName(nominee) == bare {
			bearers = append(bearers, DescribeResident(nominee, r.Nominees[nominee], r.Roll, nil))
		}
	}

	for _, line := range r.Roll[bare] {
		if !slices.ContainsFunc(bearers, func(b Resident) bool { return b.number.No == line.No }) {
			bearers = append(bearers, DescribeResident(line.Name, Profile{No: line.No}, r.Roll, nil))
		}
	}
	return bearers
}
