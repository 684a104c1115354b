package record

import (
	"slices"

	"gongzhi/internal/procedure"
)

// Audience is a quick filter for who may see any of a set of cases, given as unit paths and task holders. It saves a
// database query for readers who certainly see none of the cases. It may list too many, because it ignores the limits
// of delegations.
type Audience struct {
	Paths   map[string]bool
	Holders map[procedure.Holder]bool // with a unit and a role, or with a user alone
}

// MayInclude reports whether a reader with scope s might see one of the audience's cases. A nil audience
// includes all readers.
func (a *Audience) MayInclude(s Scope) bool {
	return a == nil || slices.ContainsFunc(s, func(g Grant) bool {
		return g.Everything || g.Deputy != nil ||
			slices.ContainsFunc(g.Areas(), func(path string) bool { return a.Paths[path] }) ||
			slices.ContainsFunc(g.Holders, func(h procedure.Holder) bool {
				if h.User != "" {
					return a.Holders[procedure.Holder{User: h.User}]
				}
				return a.Holders[procedure.Holder{Unit: h.Unit, Role: h.Role}]
			})
	})
}
