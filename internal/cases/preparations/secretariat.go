package preparations

import (
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file says who shares the entered results of a meeting.

// FindActorInDistrict returns the user as an actor with a role in any unit of a district, or the active post and false.
func FindActorInDistrict(
	who *access.Principal, role procedure.Role, district string, kind procedure.Kind,
) (procedure.Actor, bool) {
	for _, post := range who.AllPosts() {
		actor, holds := who.ActorFor(procedure.Holder{Unit: post.Unit, Role: role}, kind)
		if holds && access.DistrictOf(post.Unit, who.Units()) == district {
			return actor, true
		}
	}
	return who.Actor(), false
}

// IsOfSecretariat reports whether p is the result of a meeting, and the user works in its secretariat. If several units
// of a district have that office, they share their results.
func IsOfSecretariat(who *access.Principal, p record.Preparation) bool {
	if p.Sheet == nil {
		return false
	}
	office := p.Sheet.Office
	_, holds := FindActorInDistrict(who, office.Role, access.DistrictOf(office.Unit, who.Units()), p.Kind)
	return holds
}

// ListUnitsOfAgendas returns the units for which the user may have entered results. Only a secretariat has any.
func (s Service) ListUnitsOfAgendas(who *access.Principal) (codes []string) {
	for _, role := range s.Secretaries {
		for _, post := range who.AllPosts() {
			if post.Carries(role) {
				district := access.DistrictOf(post.Unit, who.Units())
				codes = append(codes, ListUnitsAboveStreets(who.Units(), func(u record.Unit) bool {
					return u.District == district || u.District == ""
				})...)
			}
		}
	}
	return codes
}

// ListUnitsAboveStreets returns the codes of the wanted units that are neither streets nor communities.
func ListUnitsAboveStreets(units record.Tree, isWanted func(record.Unit) bool) (codes []string) {
	for code, u := range units {
		if u.Level != procedure.Street && u.Level != procedure.Community && isWanted(u) {
			codes = append(codes, code)
		}
	}
	return codes
}
