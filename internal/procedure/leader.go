package procedure

import "cmp"

// Leader identifies a manager by their relation to the person who filed a case, so that a task can go to "the filer's
// superior".
type Leader string

// The leaders of a filer.
const (
	OfficeHead  Leader = "office"   // the head of his office (科室负责人)
	Superior    Leader = "superior" // the superior whom his appointment names (分管领导, 直接上级)
	OtherLeader Leader = "other"    // the other of a unit's two leaders (Party secretary and director)
)

// Title returns the leader's Chinese name, or "" if a stage cannot go to him.
func (l Leader) Title() string {
	return map[Leader]string{OfficeHead: "发起人的科室负责人", Superior: "发起人的分管领导"}[l]
}

// HeadAt returns the post of the head of a unit at a level.
func HeadAt(level Level) Role {
	switch level {
	case Community:
		return CommunityDirector
	case Street:
		return StreetHead
	}
	return DepartmentHead
}

// Principal returns the login of the person for whom the actor acts: the one whom he represents, or else himself.
func (a Actor) Principal() string { return cmp.Or(a.For, a.User) }
