package elections

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file works out who should hold a post in the user directory, such as that of a community's director, according
// to the last election.

// Unseated is the kind of party of somebody who still has the director's post, but no seat on the new committee.
const Unseated procedure.PartyKind = "unseated"

// DirectorOffice returns who should hold the director's post, given the elected members. That is the chair. Without a
// chair a vice-chair leads the committee, and without a vice-chair any member may (Sichuan's election rules, art.
// 36).
func DirectorOffice(seated []rules.Seated) Office {
	office := Office{Role: procedure.CommunityDirector}
	for _, s := range seated {
		office.Members = append(office.Members, s.Name)
		switch s.Office {
		case rules.Chair:
			office.Head = s.Name
		case rules.ViceChair:
			office.Eligible = append(office.Eligible, s.Name)
		}
	}
	if len(office.Eligible) == 0 {
		office.Eligible = office.Members
	}
	return office
}

// MayBeHeldBy reports whether p may hold the post. If there is a Head, only that person may. Otherwise anybody but
// the Former members may or, if none are listed, any of the Members.
func (o Office) MayBeHeldBy(p procedure.Person) bool {
	isPerson := func(name string) bool { return identity.SameName(identity.BareName(name), identity.BareName(p.Name)) }
	if o.Head != "" {
		return isPerson(o.Head)
	}
	if len(o.Former) > 0 {
		return !slices.ContainsFunc(o.Former, isPerson)
	}
	return slices.ContainsFunc(o.Members, isPerson)
}
