package access

import (
	"net/http"

	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// Admit returns an error unless the route's policy allows the principal. who is
// nil without a session.
func Admit(p rest.Policy, who *Principal) error {
	if p.Who == rest.Public {
		return nil
	}
	if who == nil {
		return errSignedOut
	}
	if who.Service != nil {
		return admitService(p, *who.Service)
	}
	if who.First != "" && !p.BeforeSetup {
		return errSetupFirst(who.First)
	}
	if p.Who == rest.InRole && !who.Has(p.Roles...) {
		return procedure.Errorf(procedure.Forbidden, "auth.forbidden", "您的岗位「%s」无权使用此功能。确有需要的，请联系系统管理员。", who.RoleNames())
	}
	return nil
}

// Setup steps that a user must complete before using any other route.
const (
	FirstPassword = "password"
	FirstFactor   = "factor"
)

// errSetupFirst is the response to a session with a pending setup step.
func errSetupFirst(first string) error {
	if first == FirstFactor {
		return rest.NewProblem(http.StatusForbidden, "first.factor", "您的岗位必须使用动态口令，请先在「我的账号」设置。")
	}
	return rest.NewProblem(http.StatusForbidden, "first.password", "密码是别人设置的，或者已经到期。请先修改密码。")
}

// The policies that several modules use.
var (
	Public          = rest.Policy{Who: rest.Public}
	SignedIn        = rest.Policy{Who: rest.SignedIn}
	Sees            = rest.Policy{Who: rest.SignedIn, Object: rest.Visible}
	Owns            = rest.Policy{Who: rest.SignedIn, Object: rest.Own}
	OwnsBeforeSetup = rest.Policy{Who: rest.SignedIn, Object: rest.Own, BeforeSetup: true}
	Starts          = rest.Policy{Who: rest.SignedIn, Object: rest.MayStart}
	Acts            = rest.Policy{Who: rest.SignedIn, Object: rest.PerAction}
	Audits          = rest.Policy{Who: rest.InRole, Roles: []procedure.Role{procedure.Auditor}, Object: rest.Visible}
	Administers     = rest.Policy{Who: rest.InRole, Roles: []procedure.Role{procedure.Admin}, Object: rest.Visible}
	Organises       = rest.Policy{Who: rest.SignedIn, Object: rest.Organises}
	Enters          = rest.Policy{Who: rest.SignedIn, Object: rest.Enters}
	SeesVoters      = rest.Policy{Who: rest.SignedIn, Object: rest.PollPeople}
	HasCode         = rest.Policy{Who: rest.Public, Object: rest.PersonalCode}
	Designs         = rest.Policy{Who: rest.InRole, Roles: procedure.Separated(), Object: rest.Visible}
	KeepsLists      = rest.Policy{Who: rest.InRole, Roles: []procedure.Role{procedure.AdmissionOffice}}
)
