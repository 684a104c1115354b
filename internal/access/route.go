package access

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/access/policy"
	"gongzhi/internal/procedure"
)

// ForRoute handles users who hold several posts (roles in units). It returns the principal with only the posts that
// apply to a route, and makes the best suited one active. Call it after Admit. number and district are the route's
// path parameters, or empty.
func (dir *Directory) ForRoute(
	ctx context.Context, who *Principal, p policy.Policy, number, district string,
) (*Principal, error) {
	if p.Who == policy.Public || (len(who.usable) < 2 && (number == "" || len(who.Represents) == 0)) {
		return who, nil
	}

	if p.Who == policy.InRole {
		who = who.narrowTo(func(a assignment) bool { return slices.Contains(p.Roles, a.post.Role) })
	}
	i := slices.IndexFunc(who.usable, func(a assignment) bool { return district != "" && a.district == district })
	if i >= 0 {
		who = who.Prefer(PostID(who.usable[i].post.ID))
	}

	if number != "" {
		var err error
		if who, err = dir.ForCase(ctx, who, number); err != nil {
			return nil, err
		}
	} else if p.Who == policy.InRole { // such a route works on one area
		area := who.Area
		who = who.narrowTo(func(a assignment) bool { return strings.HasPrefix(area, a.area) })
	}

	for _, roles := range dir.rolesFor(p.Object, who.kase.Kind) {
		if who.Has(roles...) {
			return who.Prefer(InRole(roles...)), nil
		}
	}

	return who, nil
}

// rolesFor returns the groups of roles that satisfy a policy's object rule, the group with most rights first. It only
// serves to choose the post that the audit log names; the handler enforces the rule.
func (dir *Directory) rolesFor(rule policy.Object, kind procedure.Kind) [][]procedure.Role {
	switch rule {
	case policy.OpensOffers:
		return [][]procedure.Role{Buyers, {procedure.Auditor, procedure.Supervision}}
	case policy.Buys:
		return [][]procedure.Role{Buyers, {procedure.StreetCashier}, {procedure.Auditor, procedure.Supervision}}
	case policy.Organises, policy.Enters, policy.PollPeople:
		for _, p := range dir.Catalog() {
			if p.Kind == kind {
				return [][]procedure.Role{p.Organisers, {procedure.StreetOffice}, p.Witnesses, {procedure.Auditor}}
			}
		}
	}
	return nil
}
