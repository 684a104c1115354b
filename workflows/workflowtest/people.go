package workflowtest

import "gongzhi/internal/procedure"

// People of the sample district.
var (
	Clerk    = Person("孙一", "XW-TJJ", procedure.DepartmentClerk)
	Office   = Person("钱二", "XW-SGB", procedure.AdmissionOffice)
	Meeting  = Person("赵三", "XW-LXH", procedure.JointMeeting)
	Ops      = Person("运维", "XW", procedure.Operator)
	Operator = Person("白运", "XW", procedure.Operator) // a colleague of Ops
	Helper   = Person("李四", "XW-CZJ", procedure.DepartmentClerk)
	Third    = Person("周五", "XW-SFJ", procedure.DepartmentClerk)
)

// Person returns somebody in a post.
func Person(user, unit string, role procedure.Role) procedure.Actor {
	return procedure.Actor{User: user, Name: "示例-" + user, Unit: unit, Role: role}
}

// Director returns the director of a community.
func Director(unit string) procedure.Actor {
	return Person("主任"+unit, unit, procedure.CommunityDirector)
}

// Member returns a department's member of the joint review.
func Member(unit string) procedure.Actor {
	return Person("会签"+unit, unit, procedure.AdmissionMember)
}

// Street returns a clerk of a street's community office.
func Street(unit string) procedure.Actor { return Person("街道"+unit, unit, procedure.StreetOffice) }

// Named returns a person as the target of a transfer, a delegation or an added signature.
func Named(a procedure.Actor) *procedure.Holder {
	return &procedure.Holder{Unit: a.Unit, UnitName: UnitNames[a.Unit], User: a.User, UserName: a.Name}
}

// Actors returns one person for each unit.
func Actors(one func(string) procedure.Actor, units ...string) (out []procedure.Actor) {
	for _, u := range units {
		out = append(out, one(u))
	}
	return out
}
