package access_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/access/policy"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

func TestWhomARouteAdmits(t *testing.T) {
	t.Parallel()
	clerk := &access.Principal{Active: post("river", procedure.StreetOffice)}
	auditor := &access.Principal{Active: post("east", procedure.Auditor)}
	withGivenPassword := &access.Principal{Active: clerk.Active, First: access.FirstPassword}

	withoutFactor := &access.Principal{Active: auditor.Active, First: access.FirstFactor}
	system := &access.Principal{Service: &record.ServiceAccount{Scopes: []string{record.ScopeRead}}}
	forSystems := func(scopes ...string) policy.Policy { return policy.Policy{Who: policy.SignedIn, Scopes: scopes} }
	for _, c := range []struct {
		name  string
		route policy.Policy
		who   *access.Principal
		want  string
	}{
		{"a public route needs no session", access.Public, nil, allowed},
		{"any other route needs one", access.SignedIn, nil, "auth.signed_out"},
		{"a route for all officials admits a clerk", access.SignedIn, clerk, allowed},
		{"a route for auditors admits an auditor", access.Audits, auditor, allowed},
		{"a route for auditors refuses a clerk", access.Audits, clerk, "auth.forbidden"},
		{"a password that another has set must be changed first", access.SignedIn, withGivenPassword, "first.password"},
		{"a required second factor must be set up first", access.Audits, withoutFactor, "first.factor"},
		{"the routes for that setup are open", access.OwnsBeforeSetup, withGivenPassword, allowed},
		{"a route for people refuses a system", access.SignedIn, system, "service.closed"},
		{"a system needs one of the route's scopes", forSystems(record.ScopeStart, record.ScopeRead), system, allowed},
		{"a system without any of them is refused", forSystems(record.ScopeStart), system, "service.scope"},
	} {
		t.Run(c.name, func(t *testing.T) {
			assert.Equal(t, c.want, codeOf(t, access.Admit(c.route, c.who)))
		})
	}
}

func TestARoutesRoleDoesNotReachWhatAnotherPostSees(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name     string
		other    record.Post // the session's post; he is also the auditor of the district west
		district string      // in the route's path
		want     string      // the only district that he audits
	}{
		{"a post without the role adds nothing", post("east", procedure.DistrictReader), "", "west"},
		{"an auditor of two districts works in the session's", post("east", procedure.Auditor), "", "east"},
		{"he works in the other if the route names it", post("east", procedure.Auditor), "west", "west"},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			who := o.signIn(t, "li", c.other, post("west", procedure.Auditor))

			who, err := o.ForRoute(t.Context(), who, access.Audits, "", c.district)

			require.NoError(t, err)
			assert.Equal(t, c.want, who.District)
			for _, district := range []string{"east", "west"} {
				assert.Equal(t, district == c.want, o.sees(who.Scope, district, "grant"), "sees %s", district)
			}
		})
	}
}

func TestOnlyPostsThatSeeACaseHaveRightsInIt(t *testing.T) {
	t.Parallel()
	auditor, clerk := post("west", procedure.Auditor), post("river", procedure.StreetOffice)
	director := post("willow", procedure.CommunityDirector)
	for _, c := range []struct {
		name  string
		filer string
		want  []procedure.Role
	}{
		{
			name:  "in his community he is clerk and director",
			filer: "willow",
			want:  []procedure.Role{clerk.Role, director.Role},
		},
		{name: "in the next community he is only the clerk", filer: "maple", want: []procedure.Role{clerk.Role}},
		{
			name:  "in the district that he audits he is only the auditor",
			filer: "west",
			want:  []procedure.Role{auditor.Role},
		},
		{
			name:  "where no post sees the case he keeps the one with the fewest rights",
			filer: "pine",
			want:  []procedure.Role{director.Role},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			o.cases = []record.Case{{Number: "1", Unit: c.filer}}
			who := o.signIn(t, "li", auditor, clerk, director)

			who, err := o.ForRoute(t.Context(), who, access.Sees, "1", "")

			require.NoError(t, err)
			assert.Equal(t, c.want, slicex.Map(who.Usable(), func(p record.Post) procedure.Role { return p.Role }))
		})
	}
}

func TestWhoChangesTheSettingsThatDistrictsShare(t *testing.T) {
	t.Parallel()
	cityAdmin := post("city", procedure.Admin)
	for _, c := range []struct {
		name       string
		own, other record.Post
		want       string
	}{
		{"the city's administrator does", cityAdmin, cityAdmin, allowed},
		{"a district's does not while the city has one", post("east", procedure.Admin), cityAdmin, "admin.city"},
		{"he does once the city's has left", post("east", procedure.Admin), until(yesterday, cityAdmin), allowed},
		{"another district's does not stop him", post("east", procedure.Admin), post("west", procedure.Admin), allowed},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			o.appoint("wang", c.other)

			assert.Equal(t, c.want, codeOf(t, o.RequireCityAdmin(o.session(t, "li", c.own))))
		})
	}
}

func TestAnAdministratorGovernsOnlyHisDistrict(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, unit, want string }{
		{"he governs the district itself", "east", allowed},
		{"he governs its communities", "pine", allowed},
		{"another district does not exist for him", "west", "unit.not_found"},
		{"neither does the city", "city", "unit.not_found"},
		{"an unknown unit gets the same refusal", "nowhere", "unit.not_found"},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()

			_, err := o.GovernedUnit(o.session(t, "li", post("bureau", procedure.Admin)), c.unit)

			assert.Equal(t, c.want, codeOf(t, err))
		})
	}
}
