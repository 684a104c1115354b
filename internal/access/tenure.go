package access

import (
	"context"
	"iter"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file checks whether a user still holds the post (a role in a unit) that gave them a right, because the right
// ends with the post. That is true even of a task, a copy or a filed case that names the user personally. When a unit
// is merged into another, its posts continue there.

// Tenure is the posts that a person holds and has held.
type Tenure struct {
	current  []record.Post // today
	allPosts []record.Post
	units    record.Tree
	today    string
}

// TenureOf returns the current and past posts of an account.
func (dir *Directory) TenureOf(ctx context.Context, a Account) (Tenure, error) {
	units, err := dir.Units(ctx)
	return Tenure{current: a.Posts, allPosts: a.User.Posts, units: units, today: dir.Clock.Today()}, err
}

// Tenure returns the principal's current and past posts. A service account and a resident hold their active post only.
func (p *Principal) Tenure() Tenure {
	t := Tenure{current: p.Posts, allPosts: p.User.Posts, units: p.units, today: p.today}
	if len(t.current) == 0 {
		t.current = []record.Post{p.Active}
	}
	return t
}

// WorksIn reports whether the person holds any post today in a unit, or in the unit into which it was merged.
func (t Tenure) WorksIn(unit string) bool {
	return t.Holds(unit, func(procedure.Role) bool { return true })
}

// Holds reports whether the person holds a post with a matching role today in a unit, or in the unit into
// which it was merged.
func (t Tenure) Holds(unit string, match func(procedure.Role) bool) bool {
	return slices.ContainsFunc(t.current, func(p record.Post) bool {
		return servesUnit(p, unit, t.units) && match(p.Role)
	})
}

// LostSince returns the posts that the person has lost since a moment, and has not got again.
func (t Tenure) LostSince(since time.Time) []record.Post {
	var lost []record.Post
	for _, p := range t.allPosts {
		sameRole := func(r procedure.Role) bool { return r == p.Role }
		if p.Ended(t.today) && p.HeldSince(since, t.today) && !t.Holds(p.Unit, sameRole) {
			lost = append(lost, p)
		}
	}
	return lost
}

// KeptAllPostsSince reports whether the user works in a unit and has lost no post since a moment. If so, the user still
// holds whichever post they acted in at that moment.
func (t Tenure) KeptAllPostsSince(unit string, since time.Time) bool {
	return t.WorksIn(unit) && len(t.LostSince(since)) == 0
}

// servesUnit reports whether a post is in the given unit, or in the unit into which the given one was merged.
func servesUnit(post record.Post, unit string, units record.Tree) bool {
	return post.Unit == unit || post.Unit == units.Successor(unit)
}

// ConfersRights reports whether a post has the rights of a holder. If the holder names a user, the caller must compare
// the user too. A user who is named without a role acts in any of their posts in the unit, except a read-only one.
func ConfersRights(post record.Post, h procedure.Holder, units record.Tree) bool {
	fits := post.Carries(h.Role) || (h.User != "" && h.Role == "" && !post.Role.IsReadOnly())
	return fits && servesUnit(post, h.Unit, units)
}

// ActorFor returns the actor (post and delegator) as which the principal may act for the holder h in a case of this
// kind, or false if it may not. Own posts take precedence over delegations, and the active post over the others. The
// actor's unit is h's, even if merged.
func (p *Principal) ActorFor(h procedure.Holder, kind procedure.Kind) (procedure.Actor, bool) {
	if p.Service != nil {
		if h.User != p.User.ID { // it does not act for another system of its unit
			return procedure.Actor{}, false
		}
		return p.Actor(), true
	}

	for post := range p.postsFor(h) {
		if p.canActFor(h, p.User.ID, post) {
			return asHolder(p.actorIn(post), h), true
		}
	}

	for _, r := range p.Represents {
		for _, post := range r.Posts {
			if r.covers(kind) && p.canActFor(h, r.From, post) {
				return asHolder(p.actorAsDeputy(r, post), h), true
			}
		}
	}

	return procedure.Actor{}, false
}

// asHolder returns an actor as the case knows the holder h: a merged unit by its own code, and a member of an office by
// the office's role.
func asHolder(a procedure.Actor, h procedure.Holder) procedure.Actor {
	a.Unit = h.Unit
	if h.Role.IsOffice() {
		a.Role = h.Role
	}
	return a
}

// ReaderFor returns the actor as which the principal may read a copy sent to h, and whether there is one. Unlike
// ActorFor, it accepts a read-only post of a user whom h names.
func (p *Principal) ReaderFor(h procedure.Holder, kind procedure.Kind) (procedure.Actor, bool) {
	roles := []procedure.Role{h.Role}
	if h.User != "" && h.Role == "" {
		roles = append(roles, procedure.UnitReader, procedure.DistrictReader)
	}
	for _, role := range roles {
		h.Role = role
		if a, ok := p.ActorFor(h, kind); ok {
			return a, true
		}
	}
	return procedure.Actor{}, false
}

// canActFor reports whether a user's post has the rights of the holder h. The street office may also act for the
// purchase agent that it has appointed.
func (p *Principal) canActFor(h procedure.Holder, user string, post record.Post) bool {
	if h.User != "" && h.Role == procedure.PurchaseAgent && post.Role == procedure.StreetOffice {
		return servesUnit(post, h.Unit, p.units)
	}
	return (h.User == "" || h.User == user) && ConfersRights(post, h, p.units)
}

// postsFor yields the usable posts, the active one first. If the holder names the user, it also yields the user's other
// posts, even those that do not see the case.
func (p *Principal) postsFor(h procedure.Holder) iter.Seq[record.Post] {
	return func(yield func(record.Post) bool) {
		if !yield(p.Active) {
			return
		}
		for _, a := range p.usable {
			if !yield(a.post) {
				return
			}
		}
		if h.User == p.User.ID {
			slices.Values(p.Posts)(yield)
		}
	}
}
