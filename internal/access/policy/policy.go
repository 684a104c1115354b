// Package policy describes who may call a route. Package access enforces it.
package policy

import "gongzhi/internal/procedure"

// Who is the audience of a route.
type Who string

// The audiences of a route.
const (
	Public   Who = "public"    // nobody needs to be signed in
	SignedIn Who = "signed_in" // anybody with an account and at least one post in force
	InRole   Who = "in_role"   // a person with a post that has one of the policy's roles
)

// Object is the object-level check that a handler must make before it shows or changes something.
type Object string

// The object rules. A thing that fails Visible does not exist for the caller (404).
const (
	NoObject  Object = ""          // no object, or one that every official may see
	Visible   Object = "visible"   // within the scope of the session
	Own       Object = "own"       // belongs to the person: drafts, sessions, delegations, commands
	MayStart  Object = "may_start" // one of the person's posts is the procedure's initiator
	PerAction Object = "action"    // procedure.Snapshot.May decides
	DemoOnly  Object = "demo_only" // exists in a demonstration only, otherwise 404

	Organises Object = "organises" // the case is visible, and the post organises its vote: Procedure.Organisers
	Enters    Object = "enters"    // like Organises, or the post witnesses the vote: Procedure.Witnesses
	// PollPeople requires that the case is visible, and that the caller organises its vote, enters its ballots or is
	// an auditor, because the list of voters is personal data.
	PollPeople Object = "poll_people"
	// Buys requires that the contract is visible, and that the caller buys for the contract's unit. A community that
	// the contract serves may report what was done there.
	Buys        Object = "buys"
	OpensOffers Object = "offers" // the case is visible, and the post opens the offers of its suppliers
	// PersonalCode requires a secret code in the request body: a voter's, or that of a case which a resident filed.
	PersonalCode Object = "personal_code"
)

// Policy is the access rule of one route.
type Policy struct {
	Who         Who
	Roles       []procedure.Role // the roles of InRole
	Object      Object
	BeforeSetup bool // also for a user who must first change the password or set up a second factor
	// Scopes open the route to service accounts that have one of them. Without any it is for people only.
	Scopes []string
}

// IsValid reports whether the policy is complete and consistent. A route with any other policy cannot be registered.
func (p Policy) IsValid() bool {
	switch p.Who {
	case Public, SignedIn:
		return len(p.Roles) == 0
	case InRole:
		return len(p.Roles) > 0 && len(p.Scopes) == 0
	}
	return false
}
