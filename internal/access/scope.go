package access

import (
	"maps"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file computes which cases a user may see (a record.Scope) from the user's posts, which are roles in units.
// Posts with the same limits share one record.Grant, so the size of a scope is linear in the number of posts.
// A unit is a node of the organisation, such as a street or a community. A holder is the post or the named person to
// whom a task is addressed.

type scopeBuilder struct {
	units  record.Tree
	merged map[string][]string // by unit code: the units that were merged into it
	today  string
}

func (dir *Directory) newScopeBuilder(units record.Tree) scopeBuilder {
	b := scopeBuilder{units: units, merged: map[string][]string{}, today: dir.Clock.Today()}
	for code, u := range units {
		if u.MergedInto != "" {
			b.merged[u.MergedInto] = append(b.merged[u.MergedInto], code)
		}
	}
	return b
}

// withMerged returns a unit's code, followed by the codes of the units that were merged into it.
func (b scopeBuilder) withMerged(unit string) []string {
	return append([]string{unit}, slices.Sorted(slices.Values(b.merged[unit]))...)
}

// namedHolders returns a holder with the user's name for each post, and for each unit merged into the post's unit. They
// match the tasks, the copies for information (抄送) and the filed applications that name the user personally. Those
// from before a merge still carry the old unit's code.
func (b scopeBuilder) namedHolders(user string, posts ...record.Post) []procedure.Holder {
	var holders []procedure.Holder
	for _, post := range posts {
		for _, unit := range b.withMerged(post.Unit) {
			holders = append(holders, procedure.Holder{Unit: unit, Role: post.Role, User: user})
		}
	}
	return holders
}

// exclusions select the complaints that are hidden from a user: those about a community in which the user works, or has
// worked since they were filed. Neither a change of post nor a merge lifts an exclusion.
type exclusions struct {
	communities []string // in which the user works today

	// Each of the user's posts gets one of these lists. All three hide the complaints about a community that the user
	// has left, if they were filed before that.
	outside      []record.Exclusion // for a post outside the user's communities: also hides all about those
	amongSeveral []record.Exclusion // for a post in one of several: the same, unless assigned to that community
	inOnly       []record.Exclusion // for a post in the user's only community: hides nothing more
}

// findExclusions returns which complaints are hidden from a user, given all posts that the user has ever held.
func (b scopeBuilder) findExclusions(posts []record.Post) exclusions {
	var x exclusions
	left := map[string]time.Time{}
	for _, post := range posts {
		unit := b.units.Successor(post.Unit)
		switch {
		case b.units[unit].Level != procedure.Community || post.From > b.today:
		case !post.Ended(b.today):
			x.communities = append(x.communities, unit)
		case post.HeldUntil().After(left[unit]):
			left[unit] = post.HeldUntil()
		}
	}

	x.communities = slices.Compact(slices.Sorted(slices.Values(x.communities)))
	for _, community := range x.communities {
		delete(left, community)
		for _, unit := range b.withMerged(community) {
			x.outside = append(x.outside, record.Exclusion{Unit: unit})
			x.amongSeveral = append(x.amongSeveral, record.Exclusion{Unit: unit, UnlessAssigned: true})
		}
	}

	for _, community := range slices.Sorted(maps.Keys(left)) {
		for _, unit := range b.withMerged(community) {
			x.inOnly = append(x.inOnly, record.Exclusion{Unit: unit, FiledBefore: left[community]})
		}
	}

	x.outside = append(x.outside, x.inOnly...)
	x.amongSeveral = append(x.amongSeveral, x.inOnly...)
	return x
}

// exclusionsOf returns the list in x that applies to post. The list of a community's post does not hide complaints
// assigned to the post.
func (b scopeBuilder) exclusionsOf(post record.Post, x exclusions) []record.Exclusion {
	switch {
	case !slices.Contains(x.communities, b.units.Successor(post.Unit)):
		return x.outside
	case len(x.communities) == 1: // it sees only what is assigned to it anyway
		return x.inOnly
	}
	return x.amongSeveral
}

// addGrants adds grants to s in place and returns it. It merges grants that have the same procedure
// kinds and exclusions.
func addGrants(s record.Scope, grants ...record.Grant) record.Scope {
	for _, g := range grants {
		i := slices.IndexFunc(s, g.SameLimits)
		if i < 0 {
			i = len(s)
			s = append(s, record.Grant{Kinds: g.Kinds, KeptFrom: g.KeptFrom, OverseesKinds: g.OverseesKinds})
		}
		s[i].Holders = append(s[i].Holders, g.Holders...)
		s[i].Users = append(s[i].Users, g.Users...)
		s[i].Paths = record.AppendOnce(s[i].Paths, g.Paths...)
		s[i].Confined = record.AppendOnce(s[i].Confined, g.Confined...)
	}
	return s
}

// WidenGrant returns g with access added to the post's tasks and to the cases of its unit's subtree (for DistrictRoles,
// of the district). A role that reads only its own cases gets no subtree, unless it leads the unit. The post's tasks
// include those of its office.
func WidenGrant(g record.Grant, post record.Post, units map[string]record.Unit) record.Grant {
	g.Holders = append(g.Holders, holderOfPost(post))
	if office, isMember := post.OfficeRole(units[post.Unit].Level); isMember {
		g.Holders = append(g.Holders, holderOfPost(post).InRole(office))
	}
	if post.Role.ReadsOwnCasesOnly() && !isTopPost(post) {
		return g
	}

	code := post.Unit
	if slices.Contains(DistrictRoles, post.Role) {
		if d := DistrictOf(post.Unit, units); d != "" {
			code = d
		}
	}
	if path := units[code].Path; path != "" && slices.Contains(overseerRoles, post.Role) {
		g.Confined = record.AppendOnce(g.Confined, path)
	}
	if u, ok := units[code]; ok && u.Path != "" && !slices.Contains(g.Paths, u.Path) {
		g.Paths = append(g.Paths, u.Path)
	}

	return g
}
