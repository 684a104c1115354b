package access

import (
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// Principal is the caller of a request: a user with all posts and delegations.
type Principal struct {
	User        record.User
	Fingerprint string        // of the password hash: see Fingerprint
	Posts       []record.Post // in force today
	Active      record.Post   // in which the request acts: the session's post, unless the request calls for another
	Represents  []Delegated
	Scope       record.Scope // of all posts and delegations; on a route for some roles, of the posts that have them
	District    string       // unit code of the district of the active post
	Area        string       // path of the subtree that an administrator or auditor in the active post covers: see record.AreaOf
	First       string       // what the person has to do before anything else: FirstPassword, FirstFactor
	Disabled    bool         // the unit of the active post is out of use: nothing new is started there

	// TokenHolders are a service account's responsible person and the issuer of its token.
	TokenHolders []Account
	Service      *record.ServiceAccount // nil for a person. A service account has an active post, and no Posts

	issuer string       // of a service account's token, unless he is still its responsible person
	usable []assignment // see Usable
	kase   record.Case  // to which ForCase has narrowed them
}

// Delegated is a delegation in force, with the delegator's posts.
type Delegated struct {
	record.Delegation
	Posts []record.Post
}

// covers reports whether the delegation is for a kind of procedure.
func (r Delegated) covers(kind procedure.Kind) bool {
	return len(r.Kinds) == 0 || slices.Contains(r.Kinds, kind)
}

// holder is the holder that a post stands for.
func holder(p record.Post) procedure.Holder {
	return procedure.Holder{Unit: p.Unit, UnitName: p.UnitName, Role: p.Role, RoleName: p.Role.Title()}
}

// Actor returns the user as an actor in the active post.
func (p *Principal) Actor() procedure.Actor {
	a := procedure.Actor{User: p.User.ID, Name: p.User.Title(), Unit: p.Active.Unit, Role: p.Active.Role, Post: p.Active.CustomTitle()}
	if p.Service != nil {
		a.Responsible, a.Issuer = p.Service.Responsible, p.issuer
	}
	return a
}

// as is the person in a post of somebody whom the person represents.
func (p *Principal) as(r Delegated, post record.Post) procedure.Actor {
	return procedure.Actor{User: p.User.ID, Name: p.User.Title(), Unit: post.Unit, Role: post.Role, For: r.From, ForName: r.Delegator()}
}

// ActorFor returns the actor (post and delegator) as which the principal may act on a holder's task. Own posts take
// precedence over delegations. A task that is held by name is done in the post through which it came.
func (p *Principal) ActorFor(h procedure.Holder, kind procedure.Kind) (procedure.Actor, bool) {
	if p.Service != nil && h.User != p.User.ID { // it does not act for another system of its unit
		return procedure.Actor{}, false
	}
	inUnit := p.Prefer(func(post record.Post) bool { return post.Unit == h.Unit })
	if a := inUnit.Prefer(func(post record.Post) bool { return post.Unit == h.Unit && post.Role == h.Role }).Actor(); h.Competent(a) {
		return a, true
	}
	for _, r := range p.Represents {
		if !r.covers(kind) {
			continue
		}
		for _, post := range r.Posts {
			if a := p.as(r, post); h.Competent(a) {
				return a, true
			}
		}
	}
	return procedure.Actor{}, false
}

// newPrincipal returns the principal of an account with one of its posts as the active one. A delegation of all
// procedures widens the scope as the user's own posts do; a delegation of some procedures, or to a user who works in a
// community, becomes a separate grant.
func (dir *Directory) newPrincipal(a Account, active record.Post, units map[string]record.Unit) *Principal {
	p := &Principal{User: a.User, Fingerprint: a.Fingerprint, Posts: a.Posts, Represents: a.represents}
	communities := communitiesOf(a.Posts, units)
	own := record.Grant{Users: []string{a.User.ID}}
	var limited record.Scope
	var usable []assignment
	for _, post := range a.Posts {
		// What is kept from a community is kept from its staff in their other posts too.
		keptFrom := slices.DeleteFunc(slices.Clone(communities), func(unit string) bool { return unit == post.Unit })
		one := dir.assign(post, keptFrom, units)
		usable = append(usable, one)
		if len(keptFrom) == 0 {
			own = Widen(own, post, a.User.ID, a.User.Name, units)
			limited = append(limited, one.scope[1:]...)
		} else {
			limited = append(limited, one.scope...)
		}
	}
	for _, r := range a.represents {
		g := &own
		// What is given to his own community stays open to him as a colleague's deputy.
		deputyIn := slices.DeleteFunc(slices.Clone(communities), func(unit string) bool {
			return len(r.Posts) > 0 && !slices.ContainsFunc(r.Posts, func(post record.Post) bool { return post.Unit != unit })
		})
		if len(r.Kinds) > 0 || len(deputyIn) > 0 {
			limited = append(limited, record.Grant{Kinds: r.Kinds, DeputyIn: deputyIn})
			g = &limited[len(limited)-1]
		}
		g.Users = append(g.Users, r.From)
		for _, post := range r.Posts {
			*g = Widen(*g, post, r.From, r.FromName, units)
		}
	}
	p.Scope = append(record.Scope{own}, limited...)
	return p.using(usable).Prefer(PostID(active.ID))
}

func communitiesOf(posts []record.Post, units map[string]record.Unit) (communities []string) {
	for _, post := range posts {
		if units[post.Unit].Level == procedure.Community && !slices.Contains(communities, post.Unit) {
			communities = append(communities, post.Unit)
		}
	}
	return communities
}

// assign returns a post with what it sees, without the cases that are kept from some communities. The first grant has its tasks and
// its subtree. A hotline also sees all cases that residents file in its district, including those settled at lower levels.
func (dir *Directory) assign(post record.Post, keptFrom []string, units map[string]record.Unit) assignment {
	a := assignment{post: post, district: DistrictOf(post.Unit, units), area: record.AreaOf(units[post.Unit]), disabled: units[post.Unit].Disabled,
		scope: record.Scope{Widen(record.Grant{DeputyIn: keptFrom}, post, "", "", units)}}
	if post.Role == procedure.Hotline {
		for _, kind := range dir.Catalog() {
			if kind.Public && kind.District == a.district {
				a.scope = append(a.scope, record.Grant{Paths: []string{a.area}, Kinds: []procedure.Kind{kind.Kind}, DeputyIn: keptFrom})
			}
		}
	}
	return a
}

// Widen returns g extended by what a post may read: its tasks and the cases of its subtree.
func Widen(g record.Grant, post record.Post, user, name string, units map[string]record.Unit) record.Grant {
	g.Holders = append(g.Holders, holder(post))
	if user != "" {
		g.Holders = append(g.Holders, procedure.Holder{Unit: post.Unit, UnitName: post.UnitName, User: user, UserName: name})
	}
	if post.Role.ByNameOnly() {
		return g
	}
	code := post.Unit
	if slices.Contains(DistrictRoles, post.Role) {
		if d := DistrictOf(post.Unit, units); d != "" {
			code = d
		}
	}
	if u, ok := units[code]; ok && u.Path != "" && !slices.Contains(g.Paths, u.Path) {
		g.Paths = append(g.Paths, u.Path)
	}
	return g
}
