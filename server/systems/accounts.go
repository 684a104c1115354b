package systems

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/events"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// This file manages service accounts, with which other systems call the API. Control is split between two roles: an
// administrator decides what an account may do, and only the person responsible for it can get a token.

const defaultPerMinute = 300

var errNoAccount = procedure.Errorf(procedure.NotFound, "service.not_found", "未找到该对接系统。")

// findOfficerPost returns the first post of who that has one of the roles, and whose area contains the
// service account a.
func findOfficerPost(
	who *access.Principal, a record.ServiceAccount, roles ...procedure.Role,
) (post record.Post, ok bool) {
	for _, in := range who.InEachPost() {
		if slices.Contains(roles, in.Active.Role) && strings.HasPrefix(a.Path, in.Area) {
			return in.Active, true
		}
	}
	return post, false
}

// isInOffice reports whether a person is enabled and holds a post in the area of an account today.
func (s *Service) isInOffice(ctx context.Context, login string, a record.ServiceAccount) (bool, error) {
	person, err := s.Access.Account(ctx, login)
	if procedure.AsError(err) != nil {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	units, err := s.Access.Units(ctx)
	near := func(p record.Post) bool { return access.InArea(units[p.Unit], a.Area()) }
	return !person.User.Disabled && slices.ContainsFunc(person.Posts, near), err
}

// isStillResponsible reports whether an account's responsible person is in office, and either works in the account's
// unit or has left no unit since an administrator last saved the account.
func (s *Service) isStillResponsible(ctx context.Context, a record.ServiceAccount) (bool, error) {
	if serves, err := s.isInOffice(ctx, a.Responsible, a); err != nil || !serves {
		return false, err
	}
	person, err := s.Access.Account(ctx, a.Responsible)
	if err != nil {
		return false, err
	}
	tenure, err := s.Access.TenureOf(ctx, person)
	left := func(p record.Post) bool { return !tenure.WorksIn(p.Unit) }
	return tenure.WorksIn(a.Unit) || !slices.ContainsFunc(tenure.LostSince(a.Granted.At), left), err
}

// sessionRights returns what the signed-in user may do with a service account, and whether that user
// may see the account.
func (s *Service) sessionRights(
	ctx context.Context, a record.ServiceAccount,
) (may ServiceRights, sees bool, err error) {
	who := access.From(ctx)
	if who.User.ID == a.Responsible {
		if may.Issue, err = s.isStillResponsible(ctx, a); err != nil {
			return may, false, err
		}
	}
	_, may.Change = findOfficerPost(who, a, procedure.Admin)
	_, operator := findOfficerPost(who, a, procedure.Operator)
	_, auditor := findOfficerPost(who, a, procedure.Auditor)
	may.Subscribe = may.Issue || may.Change
	may.Operate = may.Subscribe || operator
	return may, may.Operate || auditor, nil
}

// right selects one of ServiceRights, and describes its holders for a refusal.
type right struct {
	isGranted func(ServiceRights) bool
	who       string
}

var (
	toSee       = right{func(ServiceRights) bool { return true }, ""}
	toChange    = right{func(r ServiceRights) bool { return r.Change }, "系统管理员"}
	toIssue     = right{func(r ServiceRights) bool { return r.Issue }, "其负责人"}
	toSubscribe = right{func(r ServiceRights) bool { return r.Subscribe }, "其负责人或系统管理员"}
	toOperate   = right{func(r ServiceRights) bool { return r.Operate }, "其负责人、系统管理员或运行监控"}
)

// authorizeAccount loads a service account and refuses a session without the right need; an invisible account is not
// found. The returned context prefers the user's administrator or operator post, which the audit log then names.
func (s *Service) authorizeAccount(
	ctx context.Context, code string, need right,
) (context.Context, record.ServiceAccount, error) {
	a, err := s.Store.ServiceAccount(ctx, code)
	if err != nil {
		return ctx, a, err
	}

	may, sees, err := s.sessionRights(ctx, a)
	switch {
	case err != nil:
		return ctx, a, err
	case !sees:
		return ctx, a, errNoAccount
	case !need.isGranted(may):
		return ctx, a, procedure.Errorf(procedure.Forbidden, "auth.forbidden", "「%s」的此项操作仅限由%s办理。",
			a.Name, need.who)
	}

	if post, ok := findOfficerPost(access.From(ctx), a, procedure.Admin, procedure.Operator); ok {
		ctx = access.Prefer(ctx, access.PostID(post.ID))
	}
	return ctx, a, nil
}

// listAccounts lists the service accounts that the user may see, with the procedures and event types that can
// be chosen for one.
func (s *Service) listAccounts(ctx context.Context, _ *rest.None) (*rest.Reply[ServiceAccounts], error) {
	who := access.From(ctx)
	out := ServiceAccounts{
		Items:      []ServiceAccountView{},
		Procedures: []ServiceProcedure{},
		MayCreate:  who.Has(procedure.Admin),
		Events:     events.Kinds(),
		Webhooks:   s.Hosts.Any(),
	}

	for _, p := range s.Cases.Catalog() {
		near := func(in *access.Principal) bool { return p.IsOfferedIn(cmp.Or(in.District, p.District)) }
		if p.AllowsServiceAccounts() && slices.ContainsFunc(who.InEachPost(), near) {
			out.Procedures = append(out.Procedures, ServiceProcedure{p.Kind, p.Name})
		}
	}

	all, err := s.Store.ServiceAccounts(ctx, "")
	if err != nil {
		return nil, err
	}

	for _, a := range all {
		may, sees, err := s.sessionRights(ctx, a)
		if err != nil {
			return nil, err
		}
		if !sees {
			continue
		}
		v, _, err := s.inspect(ctx, a)
		if err != nil {
			return nil, err
		}
		v.May = may
		out.Items = append(out.Items, v)
	}

	return rest.Answer(out), nil
}

// createAccount validates and stores a new service account, after re-authentication, and ends with finishAccountChange.
func (s *Service) createAccount(
	ctx context.Context, in *rest.Body[NewServiceAccount],
) (*rest.Reply[record.ServiceAccount], error) {
	code := strings.TrimSpace(in.Body.Code)
	if !procedure.ValidServiceCode(code) {
		return nil, procedure.Invalidf("service.code",
			"代码须为 2 至 32 个小写字母、数字或连字符，以字母开头，如 hotline。")
	}
	a := in.Body.applyTo(record.ServiceAccount{Code: code})
	if err := s.checkGrant(ctx, record.ServiceAccount{}, a); err != nil {
		return nil, err
	}
	if err := s.Store.CreateServiceAccount(ctx, a); err != nil {
		return nil, err
	}
	return s.finishAccountChange(ctx, code)
}

// changeAccount replaces the settings of a service account, or disables or enables it.
func (s *Service) changeAccount(
	ctx context.Context, in *accountInput[ServiceChange],
) (*rest.Reply[record.ServiceAccount], error) {
	ctx, old, err := s.authorizeAccount(ctx, in.Code, toChange)
	if err != nil {
		return nil, err
	}

	a := in.Body.applyTo(old)
	a.Disabled, a.Revision = in.Body.Disabled, in.Body.Revision
	// to disable must always work, whatever has become of its unit and its people
	if !a.Disabled || !sameGrant(old, a) {
		if err := s.checkGrant(ctx, old, a); err != nil {
			return nil, err
		}
	}

	if err := s.Store.ChangeServiceAccount(ctx, a); err != nil {
		return nil, err
	}
	return s.finishAccountChange(ctx, a.Code)
}

// finishAccountChange has open tasks rechecked, which may have lost or regained their holder, reminds the account's
// responsible person of what needs attention, and returns the saved account.
func (s *Service) finishAccountChange(ctx context.Context, code string) (*rest.Reply[record.ServiceAccount], error) {
	s.Cases.Reseater().StaffChanged(ctx)
	a, err := s.Store.ServiceAccount(ctx, code)
	if err != nil {
		return nil, err
	}
	s.remindOrLog(ctx, a)
	return rest.Answer(a), nil
}

// applyTo returns a with these settings, normalised.
func (in ServiceSettings) applyTo(a record.ServiceAccount) record.ServiceAccount {
	a.Name = strings.TrimSpace(in.Name)
	a.Unit = in.Unit
	a.Responsible = strings.TrimSpace(in.Responsible)
	a.Scopes = slices.Compact(slices.Sorted(slices.Values(in.Scopes)))
	a.Kinds = slices.Compact(slices.Sorted(slices.Values(in.Kinds)))
	a.PerMinute = cmp.Or(in.PerMinute, a.PerMinute, defaultPerMinute)
	return a
}

// sameGrant reports whether two accounts have the same name, unit, responsible person, scopes and procedures.
func sameGrant(a, b record.ServiceAccount) bool {
	return a.Name == b.Name &&
		a.Unit == b.Unit &&
		a.Responsible == b.Responsible &&
		slices.Equal(a.Scopes, b.Scopes) &&
		slices.Equal(a.Kinds, b.Kinds)
}

// checkGrant refuses settings that the session's administrator may not give an account, and requires re-authentication.
// old is the zero value for a new account.
func (s *Service) checkGrant(ctx context.Context, old, a record.ServiceAccount) error {
	unit, err := s.Access.GovernedUnit(ctx, a.Unit)
	if err != nil {
		return err
	}
	if err := access.RequireInUse(unit); err != nil && a.Unit != old.Unit {
		return err
	}

	a.Path, a.District = unit.Path, access.DistrictOf(unit.Code, map[string]record.Unit{unit.Code: unit})
	switch {
	case a.Name == "":
		return procedure.Invalidf("service.name", "请填写名称。")
	case len(a.Scopes) == 0:
		return procedure.Invalidf("service.scopes", "请至少选择一项权限。")
	case a.Has(record.ScopeStart) != (len(a.Kinds) > 0):
		return procedure.Invalidf("service.kinds", "「发起办件」权限和可发起的事项须同时选择。")
	case a.Has(record.ScopeStart) && a.District == "":
		return procedure.Invalidf("service.unit",
			"办件须在区内发起，%s不属于任何区。请为各区分别新建对接系统。", unit.Name)
	}

	for _, kind := range a.Kinds {
		if a.Unit == old.Unit && slices.Contains(old.Kinds, kind) { // it may have been retired since
			continue
		}
		p, known := s.Cases.Procedure(kind)
		if !known || p.Retired || (p.District != "" && p.District != a.District) {
			return procedure.Invalidf("service.kinds", "本区代码为 %.64s 的事项不存在或已停用。", kind)
		}
		if no := cases.CheckSystemUnit(p, unit); no != nil {
			return procedure.Invalidf("service.kinds", "%s", no.Message)
		}
	}

	if serves, err := s.isInOffice(ctx, a.Responsible, a); err != nil || !serves {
		return cmp.Or[error](err,
			procedure.Invalidf("service.responsible", "负责人须为本区在任工作人员，且账号未停用。"))
	}
	if err := s.requireSeparateTokenHolder(ctx, old, a); err != nil {
		return err
	}
	if err := s.requireUniqueNameInDistrict(ctx, a); err != nil {
		return err
	}

	return s.Auth.RequireProof(ctx)
}

func (s *Service) requireUniqueNameInDistrict(ctx context.Context, a record.ServiceAccount) error {
	all, err := s.Store.ServiceAccounts(ctx, "")
	if slices.ContainsFunc(all, func(o record.ServiceAccount) bool {
		return o.Code != a.Code && o.District == a.District && strings.EqualFold(o.Name, a.Name)
	}) {
		return procedure.Conflictf("service.name_taken", "对接系统「%s」已存在。办理记录仅以名称区分对接系统，请更换名称。",
			a.Name)
	}
	return err
}

// requireSeparateTokenHolder refuses the signed-in administrator if that user is a's responsible person, or has issued
// a token of old that is still valid. As with posts, the rule applies only once an administrator, an operator and an
// auditor are appointed (三员分立).
func (s *Service) requireSeparateTokenHolder(ctx context.Context, old, a record.ServiceAccount) error {
	if separated, err := s.Access.DutiesSeparated(ctx, a.Area()); err != nil || !separated {
		return err
	}
	me, now := access.From(ctx).User.ID, s.Clock.Engine()
	if a.Responsible == me {
		return procedure.Conflictf("service.own",
			"设置权限与持有令牌不得为同一人，因此您不得担任负责人。请从使用该系统的单位中指定负责人。")
	}
	tokens, err := s.Store.ServiceTokens(ctx, old.Code)
	if slices.ContainsFunc(tokens, func(t record.ServiceToken) bool { return t.Issuer == me && t.ValidAt(now) }) {
		return procedure.Conflictf("service.own",
			"设置权限与持有令牌不得为同一人。您签发的令牌仍有效，请先吊销，或由另一位系统管理员修改。")
	}
	return err
}
