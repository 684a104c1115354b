package access_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// These tests follow promise 10: nobody sees another community's cases.

func TestWhoseCasesAPostSees(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name  string
		post  record.Post
		filer string
		want  bool
	}{
		{"a director sees his community", post("willow", procedure.CommunityDirector), "willow", true},
		{"he sees a community that was merged into his", post("willow", procedure.CommunityDirector), "elm", true},
		{"he does not see the next community", post("willow", procedure.CommunityDirector), "maple", false},
		{"he does not see his street", post("willow", procedure.CommunityDirector), "river", false},
		{"a street sees its communities", post("river", procedure.StreetOffice), "maple", true},
		{"a street does not see another street's", post("river", procedure.StreetOffice), "pine", false},
		{"a department's clerk sees no community", post("bureau", procedure.DepartmentClerk), "willow", false},
		{"an auditor in a department sees the whole district", post("bureau", procedure.Auditor), "pine", true},
		{"he does not see another district", post("bureau", procedure.Auditor), "west", false},
		{"the city's auditor sees every district", post("city", procedure.Auditor), "west", true},
		{"a unit's reader sees the units below it", post("river", procedure.UnitReader), "willow", true},
		{"a unit's reader sees nothing beside it", post("river", procedure.UnitReader), "pine", false},
		{"a district's reader sees the district from any unit", post("river", procedure.DistrictReader), "pine", true},
		{"a member without duties does not see his unit", post("river", procedure.Member), "river", false},
		{"a purchase agent does not see the street that he serves",
			post("river", procedure.PurchaseAgent), "river", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			who := o.signIn(t, "li", c.post)

			assert.Equal(t, c.want, o.sees(who.Scope, c.filer, "grant"))
		})
	}
}

func TestAHotlineSeesWhatResidentsFileInItsDistrict(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name     string
		isPublic bool
		district string // whose procedure it is
		want     bool
	}{
		{"it sees a resident's report", true, "east", true},
		{"it does not see an internal case", false, "east", false},
		{"it does not see another district's kind", true, "west", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			o.procedures = []procedure.Procedure{{Kind: "report"}}
			o.procedures[0].Public, o.procedures[0].District = c.isPublic, c.district
			who := o.signIn(t, "li", post("bureau", procedure.Hotline))

			assert.Equal(t, c.want, o.sees(who.Scope, "willow", "report"))
		})
	}
}

func TestOnlyOverseersSeeCasesThatAreKeptToTheirParticipants(t *testing.T) {
	t.Parallel()
	overseers := []procedure.Role{procedure.Auditor, procedure.Supervision, procedure.Operator}
	for _, role := range procedure.GrantableRoles() {
		t.Run(string(role), func(t *testing.T) {
			who := newOffice().signIn(t, "li", post("east", role))

			seesConfined := slices.ContainsFunc(who.Scope, func(g record.Grant) bool { return len(g.Confined) > 0 })
			assert.Equal(t, slices.Contains(overseers, role), seesConfined)
		})
	}
}

func TestADeputySeesOnlyTheDelegatedProcedures(t *testing.T) {
	t.Parallel()
	o := newOffice()
	o.appoint("wang", post("river", procedure.StreetOffice))
	o.delegate("wang", "li", "grant")

	who := o.signIn(t, "li", post("hill", procedure.StreetOffice))

	assert.True(t, o.sees(who.Scope, "willow", "grant"), "a delegated procedure")
	assert.False(t, o.sees(who.Scope, "willow", "purchase"), "another procedure")
	assert.True(t, o.sees(who.Scope, "pine", "purchase"), "any procedure in his own street")
}

// readsComplaint reports whether a scope has a complaint about a community that was filed on a day of October, and
// is not assigned to that community.
func (o *office) readsComplaint(scope record.Scope, about string, day int) bool {
	filed := time.Date(2026, 10, day, 12, 0, 0, 0, calendar.Zone)
	hides := func(x record.Exclusion) bool {
		return x.Unit == about && (x.FiledBefore.IsZero() || filed.Before(x.FiledBefore))
	}
	return slices.ContainsFunc(scope, func(g record.Grant) bool {
		return o.reaches(g, about, "report") && !slices.ContainsFunc(g.KeptFrom, hides)
	})
}

func TestAComplaintIsHiddenFromThoseWhoWorkedInTheCommunitySinceItsFiling(t *testing.T) {
	t.Parallel()
	director := post("willow", procedure.CommunityDirector)
	for _, c := range []struct {
		name    string
		other   []record.Post // besides his post in the street
		about   string
		filedOn int
		want    bool
	}{
		{"the street's clerk reads it", nil, "willow", 8, true},
		{"he does not if he also works in the community", []record.Post{director}, "willow", 8, false},
		{"he still reads one about the next community", []record.Post{director}, "maple", 8, true},
		{"he does not read one about a community merged into his", []record.Post{director}, "elm", 8, false},
		{"leaving the community does not reveal it", []record.Post{until("2026-10-10", director)}, "willow", 8, false},
		{"he reads one that was filed after he left", []record.Post{until("2026-10-10", director)}, "willow", 12, true},
		{"a post that begins today hides it", []record.Post{since(today, director)}, "willow", 8, false},
		{"a post that begins tomorrow does not", []record.Post{since(tomorrow, director)}, "willow", 8, true},
		{"of two past posts the later one counts", []record.Post{
			until("2026-10-10", director), until("2026-10-01", post("willow", procedure.GridWorker)),
		}, "willow", 8, false},
		{"a past post in a merged community counts for its successor", []record.Post{
			until("2026-10-10", post("elm", procedure.GridWorker)),
		}, "willow", 8, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			o.appoint("li", post("river", procedure.StreetOffice))
			who := o.signIn(t, "li", c.other...)
			inStreet := who.InActivePost()

			assert.Equal(t, c.want, o.readsComplaint(inStreet.Scope, c.about, c.filedOn))
		})
	}
}

func TestADelegationRevealsNoComplaint(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name     string
		worksFor string // who has also worked in the community
		want     bool
	}{
		{"the deputy reads what both may read", "somebody else", true},
		{"he does not read what is hidden from himself", "li", false},
		{"he does not read what is hidden from the delegator", "wang", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			o.appoint("wang", post("river", procedure.StreetOffice))
			o.appoint(c.worksFor, until("2026-10-10", post("willow", procedure.GridWorker)))
			o.delegate("wang", "li")

			who := o.signIn(t, "li", post("hill", procedure.StreetOffice))

			assert.Equal(t, c.want, o.readsComplaint(who.Scope, "willow", 8))
		})
	}
}
