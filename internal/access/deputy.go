package access

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file has what a delegation (委托授权) gives a deputy: the delegator's open work with its cases, and afterwards
// the cases in which the deputy has acted. It gives nothing of the delegator's past.

// Delegated is a delegation in force.
type Delegated struct {
	record.Delegation
	Posts     []record.Post // those of the delegator in which the deputy acts; none in a case that is not handed over
	heldPosts []record.Post // the delegator's posts of today
	allPosts  []record.Post // the delegator's posts, including those that have ended
	scope     record.Scope  // the cases that are handed over
	whole     record.Scope  // all that the delegator's posts see, without what is hidden from the deputy
}

// covers reports whether the delegation applies to a kind of procedure.
func (r Delegated) covers(kind procedure.Kind) bool {
	return len(r.Kinds) == 0 || slices.Contains(r.Kinds, kind)
}

// actorAsDeputy returns the user as an actor in one of the delegator's posts.
func (p *Principal) actorAsDeputy(r Delegated, post record.Post) procedure.Actor {
	return procedure.Actor{
		User:    p.User.ID,
		Name:    p.User.Title(),
		Unit:    post.Unit,
		Role:    post.Role,
		For:     r.From,
		ForName: r.Delegator(),
	}
}

// addDelegations gives the new principal of an account its delegations and what they let it see.
func (dir *Directory) addDelegations(ctx context.Context, p *Principal, a Account) {
	b := dir.newScopeBuilder(p.units)
	since := startOfTenure(a.Posts)
	p.Scope = append(p.Scope, record.Grant{
		KeptFrom: b.findExclusions(a.User.Posts).outside,
		Deputy:   &record.Deputy{User: a.User.ID, Since: since},
	})

	p.Represents = slices.Clone(a.delegations)
	var duties map[string][]string
	if len(p.Represents) > 0 && dir.Work != nil {
		duties = dir.Work.DelegatedDuties(ctx, p)
	}

	for i, r := range p.Represents {
		// what is hidden from the deputy or the delegator
		kept := b.findExclusions(slices.Concat(a.User.Posts, r.allPosts))
		for _, post := range r.Posts {
			own := record.Grant{
				Kinds:    r.Kinds,
				KeptFrom: b.exclusionsOf(post, kept),
				Holders:  b.namedHolders(r.From, post),
			}
			whole := widenWithinLimit(own, post, a.admins, p.units)
			r.whole = append(r.whole, whole)

			r.scope = append(r.scope, record.Grant{
				Kinds:    r.Kinds,
				KeptFrom: whole.KeptFrom,
				Users:    []string{r.From},
				Holders:  whole.Holders,
				Deputy: &record.Deputy{
					User:   a.User.ID,
					For:    r.From,
					Since:  since,
					Duties: duties[r.From],
					Served: dir.listKindsServedBy(post),
				},
			})
		}
		p.Represents[i] = r
		p.Scope = append(p.Scope, r.scope...)
	}
}

// ScopeAs returns the user's scope and, if by is a deputy, the delegator's with its past. It serves only to name the
// cases that a duty of the delegator lists.
func (p *Principal) ScopeAs(by procedure.Actor) record.Scope {
	scope := p.Scope
	for _, r := range p.Represents {
		if r.From == by.For {
			scope = slices.Concat(scope, r.whole)
		}
	}
	return scope
}

// startOfTenure returns when the oldest of some posts began. What a user did as a deputy before that belongs to a post
// that he has left.
func startOfTenure(posts []record.Post) time.Time {
	first := slices.Min(slicex.Map(posts, func(p record.Post) string { return p.From }))
	day, _ := calendar.ParseDate(first) // the store has validated it
	return day.Start()
}

// listKindsServedBy returns the procedures in which a post enters the ballots, or the results of the meeting.
func (dir *Directory) listKindsServedBy(post record.Post) []procedure.Kind {
	return slicex.FilterMap(dir.Catalog(), func(p procedure.Procedure) (procedure.Kind, bool) {
		return p.Kind, slices.Contains(Enterers(p), post.Role) || (dir.Work != nil && dir.Work.IsSecretariat(post, p))
	})
}

// limitDelegations returns p without the posts of the delegators who have not handed a case over. So a deputy who sees
// the case in his own right does not read or act in it as the delegator. isSeen tells whether a scope sees the case.
func (p *Principal) limitDelegations(isSeen func(record.Scope) (bool, error)) (*Principal, error) {
	if len(p.Represents) == 0 {
		return p, nil
	}

	q := *p
	q.Represents = slices.Clone(p.Represents)
	for i, r := range q.Represents {
		if len(r.scope) == 0 {
			continue
		}
		seen, err := isSeen(r.scope)
		if err != nil {
			return nil, err
		}

		q.Represents[i].Posts = nil
		if seen {
			q.Represents[i].Posts = r.heldPosts
		}
	}

	return &q, nil
}
