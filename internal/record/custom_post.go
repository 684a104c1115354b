package record

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
)

// CustomPost is a job title that a district defines (自设岗位), with the built-in roles (duties) whose rights it
// carries. An appointment to it is stored as one Post per duty, so that task assignment, access policies and
// notifications need to know only roles.
type CustomPost struct {
	ID      string           `json:"id"`
	Owner   string           `json:"owner" doc:"the code of the district or city in whose units the post can be held"`
	Title   string           `json:"title"`
	Duties  []procedure.Role `json:"duties"`
	Level   procedure.Level  `json:"level,omitempty" enum:"community,street,department" doc:"the level of the units that have the post; definitions can use only a post with a level"`
	Role    procedure.Role   `json:"role,omitempty" doc:"the role by which definitions name the post; set with the level, and never changed"`
	Version int64            `json:"version" doc:"the version, which grows with each change"`
}

// AppliesTo reports whether u is the district or city that owns the custom post, or lies below it. It does
// not check c.Level.
func (c CustomPost) AppliesTo(u Unit) bool { return strings.Contains(u.Path, "/"+c.Owner+"/") }

// Roles returns the roles that a holder of the custom post gets, which are c.Role and c.Duties. A post without c.Role
// also gets procedure.Member if it has no duties, or is that of an assistant who at most also reads. Its holder then
// counts among the unit's staff. A post that only reads does not get it, because a member can act on cases.
func (c CustomPost) Roles() []procedure.Role {
	if c.Role != "" {
		return append([]procedure.Role{c.Role}, c.Duties...)
	}
	onlyReads := slices.Equal(c.Duties, []procedure.Role{procedure.UnitReader})
	hasOtherDuty := slices.ContainsFunc(c.Duties, func(r procedure.Role) bool {
		return r != procedure.Assistant && r != procedure.UnitReader
	})
	if onlyReads || hasOtherDuty {
		return c.Duties
	}
	return append(slices.Clip(c.Duties), procedure.Member)
}

// Allows reports whether an appointment to the custom post may have a role. Those who were appointed before it had a
// level remain members, because their cases and tasks name that role.
func (c CustomPost) Allows(role procedure.Role) bool {
	return slices.Contains(c.Roles(), role) || (role == procedure.Member && c.Role != "")
}

// Appoint returns one Post for each role of the custom post, with the user, unit and term of p. It stores nothing.
func (c CustomPost) Appoint(p Post) []Post {
	var rows []Post
	for _, role := range c.Roles() {
		p.Role = role
		p.RoleName = c.Title
		p.Custom = c.ID
		rows = append(rows, p)
	}
	return rows
}

// Title returns the display name of the post: that of its custom post, or else of its role.
func (p Post) Title() string {
	if p.Custom != "" {
		return p.RoleName
	}
	return p.Role.Title()
}

// CustomTitle returns the title of the custom post, or "" for a built-in role. It is the value of procedure.Actor.Post.
func (p Post) CustomTitle() string {
	if p.Custom == "" {
		return ""
	}
	return p.RoleName
}
