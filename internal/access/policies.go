package access

import (
	"gongzhi/internal/access/policy"
	"gongzhi/internal/procedure"
)

// Admit returns an error unless the route's policy allows the principal. who is nil without a session.
func Admit(p policy.Policy, who *Principal) error {
	if p.Who == policy.Public {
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
	if p.Who == policy.InRole && !who.Has(p.Roles...) {
		return procedure.Errorf(procedure.Forbidden, "auth.forbidden",
			"您的岗位「%s」无权使用此功能。如确有需要，请联系系统管理员。", who.RoleNames())
	}

	return nil
}

// Setup steps that a user must complete before using any other route.
const (
	FirstPassword = "password"
	FirstFactor   = "factor"
)

// errSetupFirst returns the refusal for a user who must first complete the setup step FirstPassword or FirstFactor.
func errSetupFirst(first string) error {
	if first == FirstFactor {
		return procedure.Errorf(procedure.Forbidden, "first.factor",
			"您的岗位必须使用动态口令，请先在「我的账号」设置。")
	}
	return procedure.Errorf(procedure.Forbidden, "first.password", "当前密码由他人设置或已过期，请先修改密码。")
}

// The policies that several modules use.
var (
	Public          = policy.Policy{Who: policy.Public}
	SignedIn        = policy.Policy{Who: policy.SignedIn}
	Sees            = policy.Policy{Who: policy.SignedIn, Object: policy.Visible}
	Owns            = policy.Policy{Who: policy.SignedIn, Object: policy.Own}
	OwnsBeforeSetup = policy.Policy{Who: policy.SignedIn, Object: policy.Own, BeforeSetup: true}
	Starts          = policy.Policy{Who: policy.SignedIn, Object: policy.MayStart}
	Acts            = policy.Policy{Who: policy.SignedIn, Object: policy.PerAction}
	Audits          = policy.Policy{
		Who:    policy.InRole,
		Roles:  []procedure.Role{procedure.Auditor},
		Object: policy.Visible,
	}
	Administers = policy.Policy{
		Who:    policy.InRole,
		Roles:  []procedure.Role{procedure.Admin},
		Object: policy.Visible,
	}
	Organises  = policy.Policy{Who: policy.SignedIn, Object: policy.Organises}
	Enters     = policy.Policy{Who: policy.SignedIn, Object: policy.Enters}
	SeesVoters = policy.Policy{Who: policy.SignedIn, Object: policy.PollPeople}
	HasCode    = policy.Policy{Who: policy.Public, Object: policy.PersonalCode}
	Designs    = policy.Policy{Who: policy.InRole, Roles: procedure.SeparatedRoles(), Object: policy.Visible}
	KeepsLists = policy.Policy{Who: policy.InRole, Roles: []procedure.Role{procedure.AdmissionOffice}}
)
