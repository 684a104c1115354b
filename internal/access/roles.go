package access

import (
	"slices"

	"gongzhi/procedure"
)

// SeesIndicators tells whether the indicators are among the pages of a role: it answers for communities, or leads one.
func SeesIndicators(role procedure.Role) bool {
	return slices.Contains(DistrictRoles, role) || slices.Contains([]procedure.Role{
		procedure.StreetOffice, procedure.StreetParty, procedure.StreetHead, procedure.CommunityDirector, procedure.PartySecretary,
	}, role)
}

// Operators set going again what stands still.
var Operators = []procedure.Role{procedure.Operator}

// Watchers read the list of what does not move (运行监控); operators act on it.
var Watchers = []procedure.Role{procedure.Operator, procedure.Admin, procedure.Auditor, procedure.Supervision}

// Confirmers may be the second person for a remedy that cannot be undone. Those who hold one of the posts that exclude each other may be it
// for such a post: see mayConfirm.
var (
	Confirmers = []procedure.Role{procedure.Operator, procedure.Supervision}
	Deciders   = []procedure.Role{procedure.Operator, procedure.Supervision, procedure.Admin, procedure.Auditor}
)

// DistrictRoles see the whole district of their unit; every other post sees the subtree of its own unit.
var DistrictRoles = []procedure.Role{procedure.Operator, procedure.Admin, procedure.Auditor, procedure.AdmissionOffice, procedure.Supervision}

// Reviewers confirm that a definition is published: somebody other than its author.
var Reviewers = []procedure.Role{procedure.Admin, procedure.Operator}

// Heads answer for the work of a unit and of those below it: the report on it is among their pages.
var Heads = []procedure.Role{procedure.DepartmentHead, procedure.StreetOffice, procedure.StreetHead, procedure.GovernmentOffice, procedure.JointMeeting}
