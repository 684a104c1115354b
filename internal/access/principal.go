package access

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Principal is the authenticated caller of a request. It has the user's posts (roles in organisational units) and the
// delegations under which the user acts for other people.
type Principal struct {
	User        record.User
	Fingerprint string        // the digest of the password hash: see Fingerprint
	Posts       []record.Post // in force today
	Active      record.Post   // the post in which the request acts: the session's, unless the route needs another
	Represents  []Delegated
	// the scope of all posts and delegations; on a route for some roles, of the posts that have them
	Scope    record.Scope
	District string // unit code of the district of the active post
	// path of the subtree that an administrator or auditor in the active post covers: see record.AreaOf
	Area     string
	First    string // the pending setup step: FirstPassword, FirstFactor or empty
	Disabled bool   // the unit of the active post is out of use: nothing new is started there

	// TokenHolders are a service account's responsible person and the issuer of its token.
	TokenHolders []Account
	Service      *record.ServiceAccount // nil for a person. A service account has an active post, and no Posts

	// the login of the issuer of a service account's token; empty if the responsible person issued it
	issuer string
	usable []assignment  // see Usable
	kase   record.Case   // the case to which ForCase has narrowed the usable posts
	admins []record.Post // see readFellowAdmins
	units  record.Tree
	today  string
}

func holderOfPost(p record.Post) procedure.Holder {
	return procedure.Holder{Unit: p.Unit, UnitName: p.UnitName, Role: p.Role, RoleName: p.Role.Title()}
}

// Units returns all units by code, as they were when the principal was read. The map must not be modified. A
// resident has none.
func (p *Principal) Units() record.Tree { return p.units }

// Actor returns the user as an actor in the active post.
func (p *Principal) Actor() procedure.Actor { return p.actorIn(p.Active) }

// Actors returns the user as an actor in each usable post, the active one first.
func (p *Principal) Actors() []procedure.Actor {
	return slicex.Map(p.Usable(), p.actorIn)
}

func (p *Principal) actorIn(post record.Post) procedure.Actor {
	a := procedure.Actor{
		User: p.User.ID,
		Name: p.User.Title(),
		Unit: post.Unit,
		Role: post.Role,
		Post: post.CustomTitle(),
	}
	if p.Service != nil {
		a.Responsible, a.Issuer = p.Service.Responsible, p.issuer
	}
	return a
}

// newPrincipal returns the principal of an account with one of its posts as the active one, without delegations.
func (dir *Directory) newPrincipal(a Account, active record.Post, units map[string]record.Unit) *Principal {
	b := dir.newScopeBuilder(units)
	p := &Principal{
		User:        a.User,
		Fingerprint: a.Fingerprint,
		Posts:       a.Posts,
		admins:      a.admins,
		units:       units,
		today:       b.today,
	}

	p.Scope = record.Scope{{Users: []string{a.User.ID}, Holders: b.namedHolders(a.User.ID, a.Posts...)}}
	kept := b.findExclusions(a.User.Posts)
	var usable []assignment
	for _, post := range a.Posts {
		one := dir.newAssignment(post, b.exclusionsOf(post, kept), a.admins, units)
		usable = append(usable, one)
		p.Scope = addGrants(p.Scope, one.scope...)
	}

	return p.withPosts(usable).Prefer(PostID(active.ID))
}

// newAssignment returns a post with its scope: its tasks and the cases of its subtree, except those in keptFrom. A
// hotline also sees all cases that residents file in its district, including those settled at lower levels, and a post
// in Procedure.Readers the cases of that procedure in its subtree. The convenor of the joint meeting oversees the
// district's cases of the procedures that the meeting decides.
func (dir *Directory) newAssignment(
	post record.Post, keptFrom []record.Exclusion, admins []record.Post, units record.Tree,
) assignment {
	a := assignment{
		post:     post,
		district: DistrictOf(post.Unit, units),
		area:     record.AreaOf(units[post.Unit]),
		disabled: units[post.Unit].Disabled,
		scope:    record.Scope{widenWithinLimit(record.Grant{KeptFrom: keptFrom}, post, admins, units)},
	}

	isConvenor := post.Role == procedure.JointMeeting
	if post.Role != procedure.Hotline && !isConvenor && !post.Role.Own() {
		return a
	}
	path := units[post.Unit].Path

	reads := func(p procedure.Procedure) bool { return slices.Contains(p.Readers, post.Role) }
	switch {
	case post.Role == procedure.Hotline:
		path = a.area
		reads = func(p procedure.Procedure) bool { return p.Public && p.District == a.district }
	case isConvenor:
		path = a.area
		reads = isDecidedByJointMeeting
	}

	kinds := slicex.FilterMap(dir.Catalog(), func(p procedure.Procedure) (procedure.Kind, bool) {
		return p.Kind, reads(p)
	})
	if len(kinds) > 0 {
		a.scope = append(a.scope, record.Grant{
			Paths:         []string{path},
			Kinds:         kinds,
			KeptFrom:      keptFrom,
			OverseesKinds: isConvenor,
		})
	}

	return a
}

// isDecidedByJointMeeting reports whether p is built in, and has a stage of the joint meeting.
func isDecidedByJointMeeting(p procedure.Procedure) bool {
	return p.District == "" && slices.ContainsFunc(p.Stages, func(s procedure.Stage) bool {
		return s.Seat.Role == procedure.JointMeeting
	})
}
