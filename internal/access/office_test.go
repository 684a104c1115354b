package access_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/clock"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

const (
	yesterday = "2026-10-14"
	today     = "2026-10-15"
	tomorrow  = "2026-10-16"

	oneDay = 24 * time.Hour

	// allowed is the code of no refusal.
	allowed = ""
)

// office is a small city in memory. It stands in for the store, and notes what the directory writes.
//
//	city
//	├── east (district)
//	│   ├── bureau
//	│   ├── river (street): willow, into which elm was merged, and maple
//	│   └── hill (street): pine
//	└── west (district)
type office struct {
	*access.Directory
	now time.Time

	units       record.Tree
	posts       []record.Post
	disabled    []string // logins
	delegations []record.Delegation
	controls    []record.Control
	procedures  []procedure.Procedure
	cases       []record.Case
	system      record.ServiceAccount
	token       record.ServiceToken

	askedOfficers []string // logins
	askedAbout    string   // names
	audited       []record.AuditEntry
	marks         []record.ControlMark
	tokenUses     int
}

func newOffice() *office {
	o := &office{now: time.Date(2026, 10, 15, 9, 0, 0, 0, calendar.Zone), units: record.Tree{}}
	now := func() time.Time { return o.now }
	o.Directory = &access.Directory{
		Reader:   officeStore{o},
		Controls: officeStore{o},
		Catalog:  func() []procedure.Procedure { return o.procedures },
		Clock:    clock.Clock{Engine: now, Mapping: func() procedure.Clock { return procedure.Clock{} }},
	}

	o.units["city"] = record.Unit{Code: "city", Level: procedure.City, Path: "/city/"}
	o.addUnit("east", procedure.District, "city")
	o.addUnit("west", procedure.District, "city")
	o.addUnit("bureau", procedure.Department, "east")
	o.addUnit("river", procedure.Street, "east")
	o.addUnit("hill", procedure.Street, "east")
	o.addUnit("willow", procedure.Community, "river")
	o.addUnit("maple", procedure.Community, "river")
	o.addUnit("pine", procedure.Community, "hill")
	o.addUnit("elm", procedure.Community, "willow")

	elm := o.units["elm"]
	elm.Parent = "river"
	elm.MergedInto = "willow"
	elm.Disabled = true
	o.units["elm"] = elm
	return o
}

func (o *office) addUnit(code string, level procedure.Level, parent string) {
	above := o.units[parent]
	unit := record.Unit{Code: code, Level: level, Parent: parent, Path: above.Path + code + "/"}
	unit.District = above.District
	if level == procedure.District {
		unit.District = code
	}
	o.units[code] = unit
}

// post returns a post that has been held since the start of the year.
func post(unit string, role procedure.Role) record.Post {
	return record.Post{ID: unit + " " + string(role), Unit: unit, Role: role, From: "2026-01-01"}
}

func until(lastDay string, p record.Post) record.Post {
	p.To = lastDay
	return p
}

func since(firstDay string, p record.Post) record.Post {
	p.From = firstDay
	return p
}

func (o *office) appoint(user string, posts ...record.Post) {
	for _, p := range posts {
		p.User = user
		o.posts = append(o.posts, p)
	}
}

// appointOfficers gives the district east its administrator, operator and auditor, whose logins are their roles.
func (o *office) appointOfficers() {
	for _, role := range procedure.SeparatedRoles() {
		o.appoint(string(role), post("east", role))
	}
}

// delegate lets one user act for another today, in some kinds of procedure or in all.
func (o *office) delegate(from, to string, kinds ...procedure.Kind) {
	delegation := record.Delegation{From: from, To: to, Kinds: kinds, Begin: today, End: today}
	o.delegations = append(o.delegations, delegation)
}

// signIn appoints a user to the posts and returns his principal, active in the first that he holds today.
func (o *office) signIn(t *testing.T, user string, posts ...record.Post) *access.Principal {
	t.Helper()
	o.appoint(user, posts...)
	who, err := o.Principal(t.Context(), user, access.AnyPost)
	require.NoError(t, err)
	require.NotNil(t, who)
	return who
}

// session is signIn for the functions that take the principal from a context.
func (o *office) session(t *testing.T, user string, posts ...record.Post) context.Context {
	t.Helper()
	return access.NewContext(t.Context(), o.signIn(t, user, posts...))
}

// reaches reports whether a grant has the subtree in which a unit lies, for a kind of procedure.
func (o *office) reaches(grant record.Grant, unit string, kind procedure.Kind) bool {
	contains := func(path string) bool { return strings.HasPrefix(o.units[unit].Path, path) }
	coversKind := len(grant.Kinds) == 0 || slices.Contains(grant.Kinds, kind)
	return coversKind && slices.ContainsFunc(grant.Paths, contains)
}

// sees reports whether a scope has the cases of a kind that a unit files.
func (o *office) sees(scope record.Scope, unit string, kind procedure.Kind) bool {
	return slices.ContainsFunc(scope, func(grant record.Grant) bool { return o.reaches(grant, unit, kind) })
}

// codeOf returns the code of a refusal, or allowed. Any other error ends the test.
func codeOf(t *testing.T, err error) string {
	t.Helper()
	if refusal := procedure.AsError(err); refusal != nil {
		return refusal.Code
	}
	require.NoError(t, err)
	return allowed
}
