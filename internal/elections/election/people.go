package election

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// This file keeps the list of nominees consistent, and declares who has a conflict of interest. Such people are
// recused (回避), which means that they may not act in certain stages.

// Candidate marks a person as involved in the case because they stand in the election.
const Candidate procedure.PartyKind = "candidate"

// candidatesRecuse bars candidates from acting in a stage (art. 15, and Sichuan's election rules, art. 26).
var candidatesRecuse = procedure.RecusalRule{Excludes: []procedure.PartyKind{Candidate}}

// communityRecuses bars candidates and the electing community from the stages in which the street (the subdistrict
// office) judges the election or the outgoing committee.
var communityRecuses = procedure.RecusalRule{Excludes: []procedure.PartyKind{Candidate, procedure.Electing}}

// unseatedRecuse bars a director without a seat from the stages that report for the new committee.
var unseatedRecuse = procedure.RecusalRule{Excludes: []procedure.PartyKind{elections.Unseated}}

// listParties decodes a form and returns the parties to the case, who are recused: the nominees and the
// electing community.
func (i Shared) listParties(_ context.Context, raw []byte) ([]procedure.Party, error) {
	f, err := i.parse(raw)
	return f.Parties(), err
}

// Parties returns the nominees, and the community that elects.
func (f Form) Parties() []procedure.Party {
	parties := make([]procedure.Party, len(f.People))
	for i, p := range f.People {
		parties[i] = procedure.Party{
			Kind: Candidate,
			Name: p.typedName(),
			Unit: f.Community,
			Why:  "是本次选举的候选人（" + elections.LawCommittee + "第十五条）",
		}
	}
	return append(parties, procedure.ElectingIn(f.Community)...)
}

// Normalize saves f.People in f.entered, adds roll numbers to namesakes, adds the dead to f.Withdrawn, and drops the
// withdrawn and the disqualified from f.People.
func (f *Form) Normalize() {
	typed := slices.Clone(f.People)
	f.entered, f.Withdrawn = typed, slices.Concat(f.Withdrawn, except(f.Died, f.Withdrawn))
	for i, p := range typed {
		no := elections.RollNumber(p.No)
		if no != "" && p.Typed == "" && slices.ContainsFunc(typed, func(o Person) bool {
			return o.No != "" && elections.RollNumber(o.No) != no && identity.SameName(o.Name, p.Name)
		}) {
			f.People[i].Name, f.People[i].Typed = elections.WithRollNumber(p.Name, no), p.Name
		}
	}
	f.People = slices.DeleteFunc(f.People, func(p Person) bool {
		return p.isAmong(f.Withdrawn) || p.isAmong(f.Disqualified)
	})
}

// typedName returns the name as it was entered, without the number that tells namesakes apart.
func (p Person) typedName() string { return cmp.Or(p.Typed, p.Name) }

// isAmong reports whether names contains p's name, either as it is on the ballot or followed by p's roll number.
func (p Person) isAmong(names []string) bool {
	return elections.HasName(names, p.Name) || elections.HasName(names, p.numberedName())
}

// matches reports whether name is p's name. If both no and p.No are set, these roll numbers must be equal too.
func (p Person) matches(name, no string) bool {
	if p.No != "" && no != "" {
		return elections.RollNumber(p.No) == elections.RollNumber(no) &&
			identity.BareName(p.typedName()) == identity.BareName(name)
	}
	return identity.SameName(p.typedName(), name) || identity.SameName(p.Name, name)
}

// indexOfPerson returns the index of the first person with p's name, and with p's roll number if both have one, or -1.
func indexOfPerson(people []Person, p Person) int {
	return slices.IndexFunc(people, func(o Person) bool { return o.matches(p.typedName(), p.No) })
}

// isNominee reports whether a name, with or without a number on the roll, is that of a nominee.
func (f Form) isNominee(name, no string) bool {
	return slices.ContainsFunc(f.People, func(p Person) bool { return p.matches(name, no) })
}

// declaredRelativeOf returns the name of the close relative whom p has declared, if that person is a nominee or
// sitting member, or "".
func (f Form) declaredRelativeOf(p Person) string {
	for _, o := range f.People {
		if o.Name != p.Name && o.isAmong([]string{p.Relative}) {
			return o.Name
		}
	}
	return slicex.First(f.Sitting, func(m Member) bool { return identity.SameName(m.Name, p.Relative) }).Name
}

// rowField returns the field name for a finding about one row of a list. The console shows the finding at that row.
func rowField(list string, i int) string { return list + "." + strconv.Itoa(i) }

// personField returns the field name for a finding about nominee i. It names the whole list if Normalize may have
// removed people, because the indexes then differ from those of the submitted form.
func (f Form) personField(i int) string {
	if len(f.Withdrawn)+len(f.Disqualified) > 0 {
		return "people"
	}
	return rowField("people", i)
}

// personCell returns the field name for a finding about one cell of a nominee, in the list as it was submitted.
func (f Form) personCell(p Person, cell string) string {
	i := indexOfPerson(f.entered, p)
	if i < 0 {
		return "people"
	}
	return rowField("people", i) + "." + cell
}

// voterKey returns a key that identifies a voter: the roll number if there is one, and otherwise the normalised name.
func voterKey(name, no string) string {
	if no != "" {
		return "#" + elections.RollNumber(no)
	}
	return identity.FoldName(name)
}
