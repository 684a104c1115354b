package access

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A post is a role in one unit, and a user may hold several at once. The rights of one post must not apply to data
// that only another post can see. A request that needs a right therefore first narrows the principal to its usable
// posts, which are those that have a role of the route's policy and can see the case.

// assignment is a post with its district, its area and the scope that the post alone grants.
type assignment struct {
	post           record.Post
	district, area string
	disabled       bool
	scope          record.Scope
}

// withPosts returns a copy of the principal with the given usable posts. The first becomes the active one.
func (p *Principal) withPosts(usable []assignment) *Principal {
	q, first := *p, usable[0]
	q.usable = usable
	q.Active = first.post
	q.District = first.district
	q.Area = first.area
	q.Disabled = first.disabled
	return &q
}

// AllPosts returns the user's own posts, followed by those of the people whom the user represents.
func (p *Principal) AllPosts() []record.Post {
	posts := slices.Clone(p.Posts)
	for _, r := range p.Represents {
		posts = append(posts, r.Posts...)
	}
	return posts
}

// Usable returns the posts whose rights apply to the request, the active one first.
func (p *Principal) Usable() []record.Post {
	posts := []record.Post{p.Active}
	for _, a := range p.usable {
		if a.post.ID != p.Active.ID {
			posts = append(posts, a.post)
		}
	}
	return posts
}

// InRole returns a predicate that matches the posts with one of the roles.
func InRole(roles ...procedure.Role) func(record.Post) bool {
	return func(p record.Post) bool { return slices.Contains(roles, p.Role) }
}

// Has reports whether a usable post has one of the roles, in any unit. Before using it to guard data, narrow the
// principal with Directory.ForRoute or Directory.ForCase.
func (p *Principal) Has(roles ...procedure.Role) bool {
	return slices.ContainsFunc(p.Usable(), InRole(roles...))
}

// Prefer returns the principal with the first usable post that matches as the active one, or unchanged if none does.
func (p *Principal) Prefer(match func(record.Post) bool) *Principal {
	i := slices.IndexFunc(p.usable, func(a assignment) bool { return match(a.post) })
	if i <= 0 {
		return p
	}
	return p.withPosts(slices.Concat(p.usable[i:i+1], p.usable[:i], p.usable[i+1:]))
}

// InEachPost returns the principal once for each usable post, with that post as the active one.
func (p *Principal) InEachPost() []*Principal {
	return slicex.Map(p.Usable(), func(post record.Post) *Principal { return p.Prefer(PostID(post.ID)) })
}

// InActivePost returns the principal without the rights and the scope of its other posts, or nil if p is nil.
func (p *Principal) InActivePost() *Principal {
	if p == nil {
		return nil
	}
	return p.narrowTo(func(a assignment) bool { return a.post.ID == p.Active.ID })
}

// narrowTo limits the usable posts to those that match, and the scope to what these see. It returns p if
// all or none match.
func (p *Principal) narrowTo(match func(assignment) bool) *Principal {
	usable := slices.DeleteFunc(slices.Clone(p.usable), func(a assignment) bool { return !match(a) })
	if len(usable) == 0 || len(usable) == len(p.usable) {
		return p
	}
	q := p.withPosts(usable)
	q.Scope = nil
	for _, a := range usable {
		q.Scope = addGrants(q.Scope, a.scope...)
	}
	return q
}

// ForCase returns p with only those posts usable that see a case; its scope is unchanged, and it refuses nobody. If
// no post sees the case, the user sees it by name or as a deputy, if at all, and only the post with the fewest
// rights stays usable. A delegator's posts count only if the case is handed over.
func (dir *Directory) ForCase(ctx context.Context, p *Principal, number string) (*Principal, error) {
	p, err := p.limitDelegations(func(s record.Scope) (bool, error) {
		_, err := dir.Reader.Case(ctx, s, number)
		if procedure.AsError(err) != nil {
			return false, nil
		}
		return err == nil, err
	})
	if err != nil || len(p.usable) < 2 || p.kase.Number == number {
		return p, err
	}

	usable, kase, err := dir.findPostsSeeingCase(ctx, p.usable, number)
	if err != nil {
		return nil, err
	}
	return p.narrowedTo(usable, kase), nil
}

// ForCases returns what ForCase returns for each of some cases, in their order. visible reports which of them are
// within a scope, and is called once for each of the principal's posts and delegations.
func (p *Principal) ForCases(
	list []record.Case, visible func(record.Scope) (map[string]bool, error),
) ([]*Principal, error) {
	handed := map[*record.Grant]map[string]bool{} // by the first grant of a delegation's scope
	narrowed := make([]*Principal, len(list))
	for i, kase := range list {
		var err error
		narrowed[i], err = p.limitDelegations(func(s record.Scope) (_ bool, err error) {
			if _, isRead := handed[&s[0]]; !isRead {
				handed[&s[0]], err = visible(s)
			}
			return handed[&s[0]][kase.Number], err
		})
		if err != nil {
			return nil, err
		}
	}

	if len(p.usable) < 2 {
		return narrowed, nil
	}

	seeing := map[string][]assignment{}
	for _, a := range p.usable {
		if len(a.scope) == 0 {
			continue
		}
		seen, err := visible(a.scope)
		if err != nil {
			return nil, err
		}
		for number := range seen {
			seeing[number] = append(seeing[number], a)
		}
	}

	for i, kase := range list {
		narrowed[i] = narrowed[i].narrowedTo(seeing[kase.Number], kase)
	}
	return narrowed, nil
}

// narrowedTo returns the principal with the posts that see a case, or with its least privileged post if none does.
func (p *Principal) narrowedTo(usable []assignment, kase record.Case) *Principal {
	if len(usable) == 0 {
		usable = append(usable, slices.MinFunc(p.usable, func(a, b assignment) int {
			return privilegeRank(a.post.Role) - privilegeRank(b.post.Role)
		}))
	}

	q := p.withPosts(usable)
	q.kase = kase
	return q
}

// findPostsSeeingCase returns the posts whose scope includes a case and, if there are any, the case. It queries the
// store once for each distinct set of limits (see record.Grant.SameLimits).
func (dir *Directory) findPostsSeeingCase(
	ctx context.Context, posts []assignment, number string,
) (seeing []assignment, kase record.Case, err error) {
	audience, err := dir.Reader.Audience(ctx, []string{number})
	if err != nil {
		return nil, kase, err
	}

	var passed, failed []record.Grant
	for _, a := range posts {
		for _, g := range a.scope {
			if !audience.MayInclude(record.Scope{g}) || slices.ContainsFunc(failed, g.SameLimits) {
				continue
			}
			if !slices.ContainsFunc(passed, g.SameLimits) {
				seen, err := dir.Reader.Case(ctx, record.Scope{g}, number)
				if procedure.AsError(err) != nil {
					failed = append(failed, g)
					continue
				}
				if err != nil {
					return nil, kase, err
				}
				passed, kase = append(passed, g), seen
			}
			seeing = append(seeing, a)
			break
		}
	}

	return seeing, kase, nil
}

// privilegeRank ranks a role's rights in other people's cases: 2 for DistrictRoles, 0 for a community's roles,
// 1 for the others.
func privilegeRank(r procedure.Role) int {
	switch {
	case slices.Contains(DistrictRoles, r):
		return 2
	case r.Level() != procedure.Community:
		return 1
	}
	return 0
}

// RoleNames returns the titles of the user's posts as one text, for the message of a refusal.
func (p *Principal) RoleNames() string {
	var names []string
	for _, post := range append([]record.Post{p.Active}, p.Posts...) {
		title := post.Role.TitleAsPost()
		if post.Custom != "" {
			title = post.Title()
		}
		names = record.AppendOnce(names, title)
	}
	return strings.Join(names, "、")
}
