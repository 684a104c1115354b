package access

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// SeesIndicators reports whether a post has the indicators page: those that oversee communities or lead one.
func SeesIndicators(post record.Post) bool {
	return slices.Contains(DistrictRoles, post.Role) || isTopPost(post) || slices.Contains([]procedure.Role{
		procedure.StreetOffice, procedure.StreetParty, procedure.StreetHead, procedure.CommunityDirector,
		procedure.PartySecretary, procedure.UnitReader,
	}, post.Role)
}

// Operators are the roles that apply repairs to stuck cases.
var Operators = []procedure.Role{procedure.Operator}

// Watchers are the roles that read the incident list (运行监控). Only Operators act on it.
var Watchers = []procedure.Role{procedure.Operator, procedure.Admin, procedure.Auditor, procedure.Supervision}

// Confirmers are the roles that may approve an irreversible repair as the second person. Deciders adds the other
// separated roles, which may approve a change to one of their posts: see checkDecider in package opsapi.
var (
	Confirmers = []procedure.Role{procedure.Operator, procedure.Supervision}
	Deciders   = []procedure.Role{procedure.Operator, procedure.Supervision, procedure.Admin, procedure.Auditor}
)

// DistrictRoles see the whole district of their unit; every other post sees the subtree of its own unit.
var DistrictRoles = []procedure.Role{
	procedure.Operator, procedure.Admin, procedure.Auditor, procedure.AdmissionOffice, procedure.Supervision,
	procedure.GovernmentOffice, procedure.Organisation, procedure.DistrictReader,
}

// overseerRoles also see confidential cases, which are otherwise visible only to their participants. These roles
// check how such cases are handled, or repair them.
var overseerRoles = []procedure.Role{procedure.Auditor, procedure.Supervision, procedure.Operator}

// AlterationReviewers are the roles whose performance report shows the changes made after the fact (事后改动).
var AlterationReviewers = []procedure.Role{procedure.Auditor, procedure.Supervision}

// Reviewers are the roles that approve the publication of a definition. The reviewer must not be its author.
var Reviewers = []procedure.Role{procedure.Admin, procedure.Operator}
