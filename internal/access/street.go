package access

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file limits an administrator who is appointed within a street (a subdistrict office) to that street's cases
// and procedure definitions. The limit applies only while the district has an administrator outside its streets.
// Otherwise the street's administrator covers the whole district.

// AdministeredStreet returns the street to which the active post is limited as an administrator's, or "".
func (p *Principal) AdministeredStreet() string { return findStreetLimit(p.Active, p.admins, p.units) }

// findStreetLimit returns the street to which a post is limited, or "". admins are today's posts of all administrators.
func findStreetLimit(post record.Post, admins []record.Post, units record.Tree) string {
	isOfDistrict := func(p record.Post) bool {
		return DistrictOf(p.Unit, units) == DistrictOf(post.Unit, units) && units.StreetOf(p.Unit) == ""
	}
	if post.Role != procedure.Admin || !slices.ContainsFunc(admins, isOfDistrict) {
		return ""
	}
	return units.StreetOf(post.Unit)
}

// readFellowAdmins returns today's posts of all administrators if an account holds such a post, and otherwise nil.
func (dir *Directory) readFellowAdmins(ctx context.Context, a Account) ([]record.Post, error) {
	if !slices.ContainsFunc(a.Posts, InRole(procedure.Admin)) {
		return nil, nil
	}
	return dir.Reader.Officers(ctx, dir.Clock.Today(), procedure.Admin)
}

// widenWithinLimit is WidenGrant, except that an administrator who is limited to a street gets only that
// street's subtree.
func widenWithinLimit(g record.Grant, post record.Post, admins []record.Post, units record.Tree) record.Grant {
	wide := WidenGrant(g, post, units)
	if street := findStreetLimit(post, admins, units); street != "" {
		wide.Paths = append(slices.Clone(g.Paths), units[street].Path)
	}
	return wide
}
