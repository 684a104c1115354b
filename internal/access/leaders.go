package access

import (
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// IsLeader reports whether a role leads or oversees units. It then has the leader's page (总览).
func IsLeader(role procedure.Role) bool {
	leaders := slices.Concat(Heads, DistrictRoles, []procedure.Role{procedure.StreetParty, procedure.Organisation})
	return slices.Contains(leaders, role) || isTopPost(role)
}

// isTopPost reports whether a role is that of a district's own post that leads a street or a department (主要领导).
func isTopPost(role procedure.Role) bool { return role.Own() && record.LeadsUnit(role) }
