package record

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file models the reporting lines within an organisational unit: in which office (科室, a section of the unit) a
// person works, who heads that office, and who is whose superior.

// Placement is where an appointment stands within its unit.
type Placement struct {
	Office      string `json:"office,omitempty" maxLength:"80" doc:"the office within the unit (科室)"`
	HeadsOffice bool   `json:"heads_office,omitempty" doc:"whether the holder is the head of that office"`
	Superior    string `json:"superior,omitempty" maxLength:"64" doc:"the login of the holder's superior (分管领导, 直接上级)"`
}

// OfficeKey normalises the name of an office for comparison, so that 党政办公室 equals its short form 党政办.
func OfficeKey(office string) string {
	return strings.TrimSuffix(strings.Join(strings.Fields(office), ""), "公室")
}

// Heads reports whether the holder is the head of an office.
func (p Placement) Heads(office string) bool {
	return p.HeadsOffice && OfficeKey(p.Office) == OfficeKey(office)
}

// Describe returns the placement in words, or "" for an empty one. superior is the superior's name.
func (p Placement) Describe(superior string) string {
	var parts []string
	switch {
	case p.HeadsOffice:
		parts = append(parts, p.Office+"的负责人")
	case p.Office != "":
		parts = append(parts, "在"+p.Office)
	}
	if p.Superior != "" {
		parts = append(parts, "上级是"+superior)
	}
	return strings.Join(parts, "，")
}

// secretaryTitle matches the title in the role of a custom post that leads a street or a department beside its head.
var secretaryTitle = regexp.MustCompile(`^(街道|镇|乡|局|部门)?((党?工委|党委|党组)?书记|主要领导)$`)

// LeadsUnit reports whether a role is that of a unit's head or Party secretary.
//
// It is an exception to the rule that no result depends on displayed text. A custom post does not record whether it
// leads its unit, so the title in its role decides.
func LeadsUnit(role procedure.Role) bool {
	if role.Own() {
		return role.Level() != procedure.Community && secretaryTitle.MatchString(role.Title())
	}
	return role == procedure.PartySecretary || role == procedure.HeadAt(role.Level())
}

// CanBeAsked reports whether the holder of a role can be asked in it as somebody's leader.
func CanBeAsked(role procedure.Role) bool {
	isOfficer := slices.Contains(procedure.SeparatedRoles(), role)
	return !role.IsReadOnly() && !isOfficer && role != procedure.Assistant && role != procedure.PurchaseAgent
}

// Ranks are posts that are held at one time. They tell who leads whom.
type Ranks []Post

// Leader returns the post of a user's leader in a unit, and false if nobody is named who can act.
//
// A user without an office head, and the head himself, has his superior instead. One without a superior has that of his
// office's head. A leader of the unit has its other leader, before any superior outside it.
func (r Ranks) Leader(kind procedure.Leader, user, unit string) (Post, bool) {
	superior, found := r.askedPost(r.placement(user, unit).Superior, unit)
	if others := r.OtherLeaders(user, unit); len(others) > 0 && superior.Unit != unit {
		return others[0], true
	}
	head, hasHead := r.officeHead(user, unit)
	switch {
	case hasHead && kind == procedure.OfficeHead:
		return head, true
	case hasHead && !found:
		return r.askedPost(r.placement(head.User, unit).Superior, unit)
	}
	return superior, found
}

// LeaderAbove returns the post of the first person in the unit above who leads a user of unit, directly or through
// others. So a community's clerk has the street's leader who is in charge of its director.
func (r Ranks) LeaderAbove(user, unit, above string) (Post, bool) {
	for seen := []string{user}; ; {
		next, found := r.Leader(procedure.Superior, seen[len(seen)-1], unit)
		if own, named := r.askedPost(r.placement(seen[len(seen)-1], unit).Superior, above); named && own.Unit == above {
			return own, own.User != user
		}
		if !found {
			next, found = slicex.Find(r, func(p Post) bool {
				return p.Unit == unit && p.Role == procedure.CommunityDirector
			})
		}
		if !found || slices.Contains(seen, next.User) {
			return Post{}, false
		}
		if next.Unit == above {
			return next, true
		}
		seen = append(seen, next.User)
	}
}

// OtherLeaders returns the posts in which others lead a unit, if the user leads it too.
func (r Ranks) OtherLeaders(user, unit string) []Post {
	if !r.leads(user, unit) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(r), func(p Post) bool {
		return p.Unit != unit || p.User == user || !LeadsUnit(p.Role)
	})
}

// IsAbove reports whether one user is another's superior, directly or through others.
func (r Ranks) IsAbove(superior, user string) bool {
	chain := []string{user}
	for i := 0; i < len(chain); i++ {
		for _, p := range r {
			if p.Superior == "" || p.User != chain[i] {
				continue
			}
			if p.Superior == superior {
				return true
			}
			chain = AppendOnce(chain, p.Superior)
		}
	}
	return false
}

func (r Ranks) leads(user, unit string) bool {
	return slices.ContainsFunc(r, func(p Post) bool { return p.User == user && p.Unit == unit && LeadsUnit(p.Role) })
}

// placement joins the placements of a user's posts in a unit. An office that he heads comes first.
func (r Ranks) placement(user, unit string) (joined Placement) {
	for _, p := range r {
		if p.User != user || p.Unit != unit {
			continue
		}
		if joined.Office == "" || p.HeadsOffice {
			joined.Office, joined.HeadsOffice = p.Office, p.HeadsOffice
		}
		joined.Superior = cmp.Or(joined.Superior, p.Superior)
	}
	return joined
}

// officeHead returns the post of the head of a user's office; of several, the one appointed last. Those who lead the
// unit or that head have none, even if they are listed in the office.
func (r Ranks) officeHead(user, unit string) (head Post, found bool) {
	own := r.placement(user, unit)
	if own.Office == "" || own.HeadsOffice || r.leads(user, unit) {
		return Post{}, false
	}
	for _, p := range r {
		if p.Unit == unit && p.Heads(own.Office) && CanBeAsked(p.Role) && p.From > head.From &&
			!r.IsAbove(user, p.User) {
			head, found = p, true
		}
	}
	return head, found
}

// askedPost returns the post in which a user is asked: one in unit if he has any there.
func (r Ranks) askedPost(user, unit string) (Post, bool) {
	canAct := func(p Post) bool { return p.User == user && CanBeAsked(p.Role) }
	if p, found := slicex.Find(r, func(p Post) bool { return canAct(p) && p.Unit == unit }); found {
		return p, true
	}
	return slicex.Find(r, canAct)
}
