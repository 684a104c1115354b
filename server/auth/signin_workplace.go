package auth

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"net/http"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/workplace"
	"gongzhi/server/rest"
)

// WorkplaceApp is the installation's app in WeCom (企业微信) or DingTalk (钉钉), the workplace messengers from which
// users can sign in without a password. See workplace.App.
type WorkplaceApp interface {
	Vendor() workplace.Vendor
	Entry(back, state string) workplace.Entry
	Identify(ctx context.Context, code string) (account string, err error)
}

// WorkplaceAccounts finds the account for which an administrator has entered a workplace account.
type WorkplaceAccounts interface {
	// WorkplaceUser returns the login that has a workplace account, or "".
	WorkplaceUser(ctx context.Context, account string) (string, error)
	// RecordWorkplaceSignIn records that an account has signed in through the app.
	RecordWorkplaceSignIn(ctx context.Context, login string) error
}

// WorkplaceWay says how a page inside the app gets its authorisation code.
type WorkplaceWay struct {
	Secret   string `json:"secret" doc:"the secret that the page keeps until it has the code"`
	URL      string `json:"url,omitempty" doc:"the URL to which the browser goes, for 企业微信"`
	CorpID   string `json:"corp_id,omitempty" doc:"the id of the organisation in 钉钉, an argument of requestAuthCode"`
	ClientID string `json:"client_id,omitempty" doc:"the id of the app in 钉钉, an argument of requestAuthCode"`
}

// keyWorkplace marks a session that the app has started, without asking its user for anything.
const keyWorkplace = "workplace"

func isWorkplaceSession(ctx context.Context) bool {
	return sessionManager(ctx).Exists(ctx, keyWorkplace)
}

// workplaceState derives the OAuth state from the browser's secret, which binds a redirect to that browser. 企业微信
// accepts only letters and digits.
func workplaceState(secret string) string {
	sum := sha256.Sum256([]byte("workplace state " + secret))
	return hex.EncodeToString(sum[:16])
}

// workplaceEntry returns the URL or IDs with which a page signs in through the workplace app. It refuses
// without an app or TLS.
func (s *Service) workplaceEntry(ctx context.Context, secret string) (workplace.Entry, error) {
	if s.Workplace == nil {
		return workplace.Entry{}, procedure.Conflictf("workplace.off",
			"本系统未接入企业微信或钉钉，请使用账号和密码登录。")
	}
	return s.Workplace.Entry(s.Proxies.Origin(ctx, "")+"/login/workplace", workplaceState(secret)),
		s.MayHaveSession(rest.RequestOf(ctx))
}

// beginWorkplace returns what a page inside 企业微信 or 钉钉 needs to get an authorisation code.
func (s *Service) beginWorkplace(ctx context.Context, _ *rest.None) (*rest.Reply[WorkplaceWay], error) {
	secret := rand.Text()
	e, err := s.workplaceEntry(ctx, secret)
	return rest.Answer(WorkplaceWay{Secret: secret, URL: e.URL, CorpID: e.CorpID, ClientID: e.ClientID}), err
}

// finishWorkplace completes a sign-in inside 企业微信 or 钉钉 and starts the session.
func (s *Service) finishWorkplace(ctx context.Context, in *rest.Body[SSOInput]) (*rest.Reply[Me], error) {
	return s.finishExternal(ctx, in.Body, s.authenticateWorkplace, errWorkplaceFailed)
}

var errWorkplaceFailed = rest.NewProblem(http.StatusUnauthorized, "workplace.failed",
	"本次登录已超时或并非从本页面发起，请重试。")

// authenticateWorkplace redeems the app's authorisation code and starts a pending session. It limits the
// attempts per address.
func (s *Service) authenticateWorkplace(ctx context.Context, in SSOInput) error {
	entry, err := s.workplaceEntry(ctx, in.Secret)
	if err != nil {
		return err
	}
	if in.Grant == "" || (entry.URL != "" && in.State != workplaceState(in.Secret)) {
		return errWorkplaceFailed
	}

	// Each attempt is a call to the vendor, whose rate limit the messages need too. A whole office may
	// share one address.
	minute := s.Clock.Engine().Format("workplace 15:04")
	allowed, err := s.Throttle(ctx, minute, s.Proxies.Client(rest.RequestOf(ctx)), LockFor, workplaceAttempts)
	if err != nil || !allowed {
		return cmp.Or(err, error(rest.NewProblem(http.StatusTooManyRequests, "workplace.busy",
			"当前登录人数过多，请 1 分钟后重试，或使用账号和密码登录。").RetryIn(60)))
	}

	user, err := s.findWorkplaceUser(ctx, in.Grant)
	if err != nil {
		failed := record.AuditEntry{
			Kind: record.AuditSignIn,
			What: "登录失败：" + s.Workplace.Vendor().Title(),
			Area: record.Everywhere,
		}
		return cmp.Or(s.Audit.WriteAudit(ctx, failed), err)
	}

	if err := s.WorkplaceAccounts.RecordWorkplaceSignIn(s.withUserAsAuditActor(ctx, user), user.ID); err != nil {
		return err
	}
	return s.startPendingSession(ctx, user.ID, map[string]string{keyWorkplace: string(s.Workplace.Vendor())})
}

// workplaceAttempts is how many sign-ins one address may attempt in a minute.
const workplaceAttempts = 120

// findWorkplaceUser returns the account to which an authorisation code belongs, or a refusal that says
// what the user can do.
func (s *Service) findWorkplaceUser(ctx context.Context, code string) (u record.User, err error) {
	vendor := s.Workplace.Vendor().Title()
	forbid := func(code, format string, args ...any) (record.User, error) {
		return u, procedure.Errorf(procedure.Forbidden, code, format, args...)
	}

	account, err := s.Workplace.Identify(ctx, code)
	switch class := workplace.ClassOf(err); {
	case err == nil:
	case class == workplace.Outsider:
		return forbid("workplace.outsider",
			"您不是本单位%s的成员，上下游或互联企业的账号也无法登录。请在%[1]s中切换至本单位后打开，或使用账号和密码登录。",
			vendor)
	case class == workplace.NoMember:
		return forbid("workplace.no_member",
			"您的%s账号已停用或不在本应用的可见范围内。请联系本单位的%[1]s管理员，或使用账号和密码登录。",
			vendor)
	case class == workplace.BadCode:
		return u, errWorkplaceFailed
	default:
		s.Logger.WarnContext(ctx, "workplace app", "error", err)
		reason := vendor + "未响应"
		if failure := (*workplace.Error)(nil); errors.As(err, &failure) {
			reason = failure.Reason
		}
		return u, procedure.Conflictf("workplace.down",
			"暂时无法使用%s登录（%s）。请使用账号和密码登录，并将本提示告知运维人员。", vendor, reason)
	}

	login, err := s.WorkplaceAccounts.WorkplaceUser(ctx, account)
	if err != nil {
		return u, err
	}
	if login == "" {
		return forbid("workplace.no_account",
			"您的%s账号「%.64s」尚未关联本系统账号，请告知系统管理员；如管理员已填写，可能尚待复核。您也可使用已有的账号和密码登录。",
			vendor, account)
	}
	if u, _, err = s.Reader.UserByLogin(ctx, login); err == nil && u.Disabled {
		return forbid("workplace.disabled", "您在本系统的账号 %s 已停用。如需继续使用，请联系系统管理员。", login)
	}

	return u, err
}
