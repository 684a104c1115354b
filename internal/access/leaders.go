package access

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// IsLeader reports whether a post leads or oversees units. It then has the leader's page (总览).
func IsLeader(post record.Post) bool {
	return slices.Contains(DistrictRoles, post.Role) || isTopPost(post) || slices.Contains([]procedure.Role{
		procedure.DepartmentHead, procedure.StreetOffice, procedure.StreetHead, procedure.StreetParty,
		procedure.GovernmentOffice, procedure.JointMeeting, procedure.Organisation, procedure.UnitReader,
	}, post.Role)
}

// isTopPost reports whether a post of the district's own leads a street or a department (主要领导). Its present title
// decides, and not the first one, which its role keeps. So renaming the post changes what its holders read.
func isTopPost(post record.Post) bool {
	return post.Role.Own() && record.LeadsUnit(procedure.OwnRole(post.Role.Level(), post.Title(), nil))
}
