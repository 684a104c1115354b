package election

import (
	"context"
	"slices"
	"strconv"

	"gongzhi/internal/identity"
	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
)

// Candidate is the kind of party who stands in the election.
const Candidate procedure.PartyKind = "candidate"

// candidatesRecuse marks the stages in which a candidate has no part (art. 15, 四川 art. 26).
var candidatesRecuse = procedure.RecusalRule{Excludes: []procedure.PartyKind{Candidate}}

// communityRecuses marks the stages in which the street judges the election, or the outgoing committee.
var communityRecuses = procedure.RecusalRule{Excludes: []procedure.PartyKind{Candidate, procedure.Electing}}

// listParties returns those who are recused: see Form.Parties.
func (i Shared) listParties(_ context.Context, raw []byte) ([]procedure.Party, error) {
	f, err := i.parse(raw)
	return f.Parties(), err
}

// Parties returns the nominees, and the community that elects.
func (f Form) Parties() []procedure.Party {
	parties := make([]procedure.Party, len(f.People))
	for i, p := range f.People {
		parties[i] = procedure.Party{Kind: Candidate, Name: p.written(), Unit: f.Community, Why: "是本次选举的候选人（" + lawCommittee + "第十五条）"}
	}
	return append(parties, procedure.ElectingIn(f.Community)...)
}

// Drop normalises a decoded form: namesakes get their roll number added to their name, and those who have withdrawn or died are removed.
func (f *Form) Drop() {
	typed := slices.Clone(f.People)
	f.entered, f.Withdrawn = typed, slices.Concat(f.Withdrawn, except(f.Died, f.Withdrawn))
	for i, p := range typed {
		no := electing.RollNumber(p.No)
		if no != "" && p.Typed == "" && slices.ContainsFunc(typed, func(o Person) bool {
			return o.No != "" && electing.RollNumber(o.No) != no && identity.SameName(o.Name, p.Name)
		}) {
			f.People[i].Name, f.People[i].Typed = electing.WithRollNumber(p.Name, no), p.Name
		}
	}
	f.People = slices.DeleteFunc(f.People, func(p Person) bool { return p.among(f.Withdrawn) })
}

// written is the name as the form has it, without the number that tells namesakes apart.
func (p Person) written() string {
	if p.Typed != "" {
		return p.Typed
	}
	return p.Name
}

// among reports whether a list of names has the person: by the name on the ballot, or with the number on the roll.
func (p Person) among(names []string) bool {
	return hasName(names, p.Name) || hasName(names, electing.WithRollNumber(p.written(), p.No))
}

// is reports whether a name, with or without a number on the roll, means the person.
func (p Person) is(name, no string) bool {
	if p.No != "" && no != "" {
		return electing.RollNumber(p.No) == electing.RollNumber(no) && identity.BareName(p.written()) == identity.BareName(name)
	}
	return identity.SameName(p.written(), name) || identity.SameName(p.Name, name)
}

// indexOf finds a person in another list; -1: not there.
func indexOf(people []Person, p Person) int {
	return slices.IndexFunc(people, func(o Person) bool { return o.is(p.written(), p.No) })
}

// stands reports whether a name, with or without a number on the roll, is that of a nominee.
func (f Form) stands(name, no string) bool {
	return slices.ContainsFunc(f.People, func(p Person) bool { return p.is(name, no) })
}

// relativeOf is the name under which the close relative of a nominee stands or sits; empty: there is none.
func (f Form) relativeOf(p Person) string {
	for _, o := range f.People {
		if o.Name != p.Name && o.among([]string{p.Relative}) {
			return o.Name
		}
	}
	for _, m := range f.Sitting {
		if identity.SameName(m.Name, p.Relative) {
			return m.Name
		}
	}
	return ""
}

// rowOf is the field of a finding about one row of a list. The console shows it at that row.
func rowOf(list string, i int) string { return list + "." + strconv.Itoa(i) }

// personRow is rowOf for a nominee. Once Drop has removed people, indexes no longer match the form that was sent.
func (f Form) personRow(i int) string {
	if len(f.Withdrawn) > 0 {
		return "people"
	}
	return rowOf("people", i)
}

// voterKey is equal for two mentions of one voter.
func voterKey(name, no string) string {
	if no != "" {
		return "#" + electing.RollNumber(no)
	}
	return identity.FoldName(name)
}

func hasName(names []string, name string) bool {
	return slices.ContainsFunc(names, func(other string) bool { return identity.SameName(name, other) })
}
