package access_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// These tests follow promise 10: nobody sees another community's cases.

func TestWhoseCasesAPostSees(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name  string
		post  record.Post
		filer string
		want  bool
	}{
		{
			name:  "a director sees his community",
			post:  post("willow", procedure.CommunityDirector),
			filer: "willow",
			want:  true,
		},
		{
			name:  "he sees a community that was merged into his",
			post:  post("willow", procedure.CommunityDirector),
			filer: "elm",
			want:  true,
		},
		{
			name:  "he does not see the next community",
			post:  post("willow", procedure.CommunityDirector),
			filer: "maple",
			want:  false,
		},
		{
			name:  "he does not see his street",
			post:  post("willow", procedure.CommunityDirector),
			filer: "river",
			want:  false,
		},
		{
			name:  "a street sees its communities",
			post:  post("river", procedure.StreetOffice),
			filer: "maple",
			want:  true,
		},
		{
			name:  "a street does not see another street's",
			post:  post("river", procedure.StreetOffice),
			filer: "pine",
			want:  false,
		},
		{
			name:  "a department's clerk sees no community",
			post:  post("bureau", procedure.DepartmentClerk),
			filer: "willow",
			want:  false,
		},
		{
			name:  "an auditor in a department sees the whole district",
			post:  post("bureau", procedure.Auditor),
			filer: "pine",
			want:  true,
		},
		{name: "he does not see another district", post: post("bureau", procedure.Auditor), filer: "west", want: false},
		{
			name:  "the city's auditor sees every district",
			post:  post("city", procedure.Auditor),
			filer: "west",
			want:  true,
		},
		{
			name:  "a unit's reader sees the units below it",
			post:  post("river", procedure.UnitReader),
			filer: "willow",
			want:  true,
		},
		{
			name:  "a unit's reader sees nothing beside it",
			post:  post("river", procedure.UnitReader),
			filer: "pine",
			want:  false,
		},
		{
			name:  "a district's reader sees the district from any unit",
			post:  post("river", procedure.DistrictReader),
			filer: "pine",
			want:  true,
		},
		{
			name:  "a member without duties does not see his unit",
			post:  post("river", procedure.Member),
			filer: "river",
			want:  false,
		},
		{
			name:  "a street's top post sees its communities",
			post:  post("river", "own.street.主要领导"),
			filer: "willow",
			want:  true,
		},
		{
			name:  "another post of the district's own does not",
			post:  post("river", "own.street.分管领导"),
			filer: "willow",
			want:  false,
		},
		{
			name:  "a purchase agent does not see the street that he serves",
			post:  post("river", procedure.PurchaseAgent),
			filer: "river",
			want:  false,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			o := newOffice()
			who := o.signIn(t, "li", test.post)

			assert.Equal(t, test.want, o.sees(who.Scope, test.filer, "grant"))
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

func TestTheConvenorSeesWhatTheMeetingDecidesInItsDistrict(t *testing.T) {
	t.Parallel()
	o := newOffice()
	decision := []procedure.Stage{{Seat: procedure.Seat{Role: procedure.JointMeeting}}}
	o.procedures = []procedure.Procedure{
		{Kind: "admission", Stages: decision}, {Kind: "grant"}, {Kind: "defined", Stages: decision},
	}
	o.procedures[2].District = "east"

	who := o.signIn(t, "li", post("bureau", procedure.JointMeeting))

	assert.True(t, o.sees(who.Scope, "willow", "admission"))
	assert.False(t, o.sees(who.Scope, "west", "admission"), "another district")
	assert.False(t, o.sees(who.Scope, "willow", "grant"), "another procedure")
	assert.False(t, o.sees(who.Scope, "willow", "defined"), "a district's own procedure")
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

// readsComplaint reports whether a scope has a complaint about a community that was filed on a day of October, and
// is not assigned to that community. A delegator has a task in it.
func (o *office) readsComplaint(scope record.Scope, about string, day int) bool {
	filed := time.Date(2026, 10, day, 12, 0, 0, 0, calendar.Zone)
	hides := func(x record.Exclusion) bool {
		return x.Unit == about && (x.FiledBefore.IsZero() || filed.Before(x.FiledBefore))
	}
	return slices.ContainsFunc(scope, func(g record.Grant) bool {
		isHandedOver := g.Deputy != nil && len(g.Holders) > 0
		return (isHandedOver || o.reaches(g, about, "report")) && !slices.ContainsFunc(g.KeptFrom, hides)
	})
}

func TestAComplaintIsHiddenFromThoseWhoWorkedInTheCommunitySinceItsFiling(t *testing.T) {
	t.Parallel()
	director := post("willow", procedure.CommunityDirector)
	for _, test := range []struct {
		name    string
		other   []record.Post // besides his post in the street
		about   string
		filedOn int
		want    bool
	}{
		{name: "the street's clerk reads it", about: "willow", filedOn: 8, want: true},
		{
			name:    "he does not if he also works in the community",
			other:   []record.Post{director},
			about:   "willow",
			filedOn: 8,
			want:    false,
		},
		{
			name:    "he still reads one about the next community",
			other:   []record.Post{director},
			about:   "maple",
			filedOn: 8,
			want:    true,
		},
		{
			name:    "he does not read one about a community merged into his",
			other:   []record.Post{director},
			about:   "elm",
			filedOn: 8,
			want:    false,
		},
		{
			name:    "leaving the community does not reveal it",
			other:   []record.Post{until("2026-10-10", director)},
			about:   "willow",
			filedOn: 8,
			want:    false,
		},
		{
			name:    "he reads one that was filed after he left",
			other:   []record.Post{until("2026-10-10", director)},
			about:   "willow",
			filedOn: 12,
			want:    true,
		},
		{
			name:    "a post that begins today hides it",
			other:   []record.Post{since(today, director)},
			about:   "willow",
			filedOn: 8,
			want:    false,
		},
		{
			name:    "a post that begins tomorrow does not",
			other:   []record.Post{since(tomorrow, director)},
			about:   "willow",
			filedOn: 8,
			want:    true,
		},
		{
			name: "of two past posts the later one counts",
			other: []record.Post{
				until("2026-10-10", director), until("2026-10-01", post("willow", procedure.GridWorker)),
			},
			about:   "willow",
			filedOn: 8,
			want:    false,
		},
		{
			name: "a past post in a merged community counts for its successor",
			other: []record.Post{
				until("2026-10-10", post("elm", procedure.GridWorker)),
			},
			about:   "willow",
			filedOn: 8,
			want:    false,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			o := newOffice()
			o.appoint("li", post("river", procedure.StreetOffice))
			who := o.signIn(t, "li", test.other...)
			inStreet := who.InActivePost()

			assert.Equal(t, test.want, o.readsComplaint(inStreet.Scope, test.about, test.filedOn))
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
