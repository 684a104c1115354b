package auth

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"net/http"
	"regexp"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/sso"
	"gongzhi/server/rest"
)

// IdentityProvider is the city's OpenID Connect provider (统一身份认证): see sso.Provider.
type IdentityProvider interface {
	Begin(a sso.Attempt) (string, error)
	Finish(ctx context.Context, a sso.Attempt, state, code string) (sso.Identity, error)
	LogoutURL(token, back string) (string, error)
	Left(ctx context.Context, token string) (sso.Identity, error)
}

// SSOOffer says which ways of signing in the login page offers beside the password.
type SSOOffer struct {
	On        bool   `json:"on"`
	Workplace string `json:"workplace,omitempty" enum:"wecom,dingtalk" doc:"the app inside which people sign in without a password"`
}

// SSOWay is a redirect to the identity provider.
type SSOWay struct {
	URL    string `json:"url,omitempty" doc:"the URL to which the browser goes; after a sign-out it may be missing"`
	Secret string `json:"secret,omitempty" doc:"the secret that the page keeps until the browser is back"`
}

// SSOInput holds the parameters of the provider's redirect back.
type SSOInput struct {
	Secret string `json:"secret" minLength:"1" maxLength:"64"`
	State  string `json:"state" maxLength:"256"`
	Grant  string `json:"grant" maxLength:"4096" doc:"the provider's authorisation code"`
	Code   string `json:"code,omitempty" maxLength:"32" doc:"the code of the second factor, after 401 login.code"`
	Notice int    `json:"notice,omitempty" minimum:"0"`
}

const (
	ssoLogoutPath  = "/sso/logout"
	ssoCodeTimeout = 5 * time.Minute // the time to give the code of a second factor

	keySSOUser    = "vouched" // the authenticated account, until the second factor is checked
	keySSOToken   = "sso.token"
	keySSOSession = "sso.session"
	keySSOStale   = "sso.stale" // not empty if the provider has vouched without asking the person again
)

var (
	errSSOFailed = rest.NewProblem(http.StatusUnauthorized, "sso.failed",
		"统一身份认证未通过或已超时，请重新登录。")
	errSSODown = procedure.Conflictf("sso.down",
		"暂时无法连接统一身份认证。请使用本系统的账号和密码登录；如无密码，请联系系统管理员重置。")
	loginName = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]{1,63}$`)
)

func isSSOSession(ctx context.Context) bool { return sessionManager(ctx).Exists(ctx, keySSOToken) }

// offerSSO returns the ways of signing in that the login page offers beside the password.
func (s *Service) offerSSO(context.Context, *rest.None) (*rest.Reply[SSOOffer], error) {
	offer := SSOOffer{On: s.SSO != nil}
	if s.Workplace != nil {
		offer.Workplace = string(s.Workplace.Vendor())
	}
	return rest.Answer(offer), nil
}

// newSSOAttempt builds the sign-in request to the identity provider for a browser's secret. It refuses if SSO is off or
// HTTP is insecure. If the sign-in rules require re-authentication, the provider is told to prompt the user again,
// since RequireProof accepts a recent sign-in. If it does not, the user is signed in but has proved nothing.
func (s *Service) newSSOAttempt(ctx context.Context, secret string) (sso.Attempt, error) {
	if s.SSO == nil {
		return sso.Attempt{}, procedure.ErrNotFound
	}
	rules, err := s.SignInRules(ctx)
	if err != nil {
		return sso.Attempt{}, err
	}

	return sso.Attempt{
		Secret: secret,
		Back:   s.Proxies.Origin(ctx, "") + "/login/sso",
		Fresh:  *rules.Again,
	}, s.MayHaveSession(rest.RequestOf(ctx))
}

// ssoRefusal logs an error of the identity provider, and returns the refusal that the user sees.
func (s *Service) ssoRefusal(ctx context.Context, err error) error {
	s.Logger.WarnContext(ctx, "identity provider", "error", err)
	if errors.Is(err, sso.ErrDown) {
		return errSSODown
	}
	return errSSOFailed
}

// beginSSO returns the identity provider's sign-in URL, and the secret that the page must send back.
func (s *Service) beginSSO(ctx context.Context, _ *rest.None) (*rest.Reply[SSOWay], error) {
	a, err := s.newSSOAttempt(ctx, rand.Text())
	if err != nil {
		return nil, err
	}
	to, err := s.SSO.Begin(a)
	if err != nil {
		return nil, s.ssoRefusal(ctx, err)
	}
	return rest.Answer(SSOWay{URL: to, Secret: a.Secret}), nil
}

// finishSSO completes a sign-in at the identity provider and starts the session.
func (s *Service) finishSSO(ctx context.Context, in *rest.Body[SSOInput]) (*rest.Reply[Me], error) {
	return s.finishExternal(ctx, in.Body, s.authenticateSSO, errSSOFailed)
}

// finishExternal starts the session of an SSO or workplace sign-in. A first request, without in.Code, calls
// authenticate. A user with a second factor then sends in.Code in a second request, which gets errStale if it comes
// after ssoCodeTimeout.
func (s *Service) finishExternal(
	ctx context.Context, in SSOInput, authenticate func(context.Context, SSOInput) error, errStale error,
) (*rest.Reply[Me], error) {
	if in.Code == "" {
		if err := authenticate(ctx, in); err != nil {
			return nil, err
		}
	}
	m := sessionManager(ctx)
	if !m.Exists(ctx, keySSOUser) || s.Clock.Engine().Sub(time.Unix(m.GetInt64(ctx, keyStarted), 0)) > ssoCodeTimeout {
		return nil, errStale
	}
	user, _, err := s.Reader.UserByLogin(ctx, m.GetString(ctx, keySSOUser))
	if err != nil {
		return nil, err
	}
	return s.signIn(ctx, user, in.Code, in.Notice, keySSOToken, keySSOSession, keySSOStale, keyWorkplace)
}

// startPendingSession stores an authenticated account and the given values in a new session that is not yet signed in.
func (s *Service) startPendingSession(ctx context.Context, user string, values map[string]string) error {
	m := sessionManager(ctx)
	err := errors.Join(m.Clear(ctx), m.RenewToken(ctx))
	m.Put(ctx, keySSOUser, user)
	m.Put(ctx, keyStarted, s.Clock.Engine().Unix())
	for key, value := range values {
		m.Put(ctx, key, value)
	}
	return err
}

// withUserAsAuditActor returns a context whose audit entries name a user who is about to sign in.
func (s *Service) withUserAsAuditActor(ctx context.Context, u record.User) context.Context {
	self := s.Access.AuditActor(s.Proxies.Client(rest.RequestOf(ctx)), nil)
	self.By, self.Area = procedure.Actor{User: u.ID, Name: u.Name}, record.Everywhere
	return record.WithAuditActor(ctx, self)
}

// authenticateSSO redeems the provider's code, finds or binds the account, and starts a pending session. It audits
// a failed attempt.
func (s *Service) authenticateSSO(ctx context.Context, in SSOInput) error {
	a, err := s.newSSOAttempt(ctx, in.Secret)
	if err != nil {
		return err
	}

	who, err := s.SSO.Finish(ctx, a, in.State, in.Grant)
	if err != nil {
		return cmp.Or(s.auditFailedSSO(ctx), s.ssoRefusal(ctx, err))
	}

	user, err := s.findOrBindAccount(ctx, who)
	if err != nil {
		return cmp.Or(s.auditFailedSSO(ctx), err)
	}

	values := map[string]string{keySSOToken: who.Token, keySSOSession: who.Session}
	if a.Fresh && s.Clock.Engine().Sub(who.Asked) > ssoCodeTimeout {
		s.Logger.WarnContext(ctx, "the identity provider has not asked the person again: max_age, auth_time")
		values[keySSOStale] = "yes"
	}
	return s.startPendingSession(ctx, user, values)
}

func (s *Service) auditFailedSSO(ctx context.Context) error {
	return s.Audit.WriteAudit(ctx, record.AuditEntry{
		Kind: record.AuditSignIn,
		What: "登录失败：统一身份认证",
		Area: record.Everywhere,
	})
}

// findOrBindAccount returns the ID of the account bound to an SSO identity. On a first sign-in it finds the account by
// login and binds it, or refuses if that account is disabled. A missing account is created if who.Welcome is set, and
// is otherwise a refusal.
func (s *Service) findOrBindAccount(ctx context.Context, who sso.Identity) (string, error) {
	bound, err := s.Logins.UsersOfIdentity(ctx, who.Issuer, who.Subject)
	if err != nil || len(bound) > 0 {
		return cmp.Or(bound...), err
	}

	login, err := s.accountIDForLogin(ctx, who.Login)
	if err != nil {
		return "", err
	}

	u, _, err := s.Reader.UserByLogin(ctx, login)
	missing := errors.As(err, new(*procedure.Error))
	switch {
	case missing && who.Welcome:
		u.ID = login
		u.Name, err = rest.RequireName(who.Name)
	case missing || u.Disabled:
		err = procedure.Errorf(procedure.Forbidden, "sso.no_account",
			"您的账号（%s）在本系统中不存在或已停用，请联系系统管理员。", login)
	}

	if err != nil {
		return "", err
	}
	return u.ID, s.Logins.BindIdentity(s.withUserAsAuditActor(ctx, u), who.Issuer, who.Subject, u, missing)
}

// leaveSSO ends the session, and returns the identity provider's logout URL if it has one. An error of the
// provider is only logged.
func (s *Service) leaveSSO(ctx context.Context, _ *rest.None) (*rest.Reply[SSOWay], error) {
	var way SSOWay
	token := sessionManager(ctx).GetString(ctx, keySSOToken)
	err := SignOut(ctx)
	if err != nil || token == "" || s.SSO == nil {
		return rest.Answer(way), err
	}
	if way.URL, err = s.SSO.LogoutURL(token, s.Proxies.Origin(ctx, "")+"/login"); err != nil {
		s.Logger.WarnContext(ctx, "identity provider", "error", err)
	}
	return rest.Answer(way), nil
}

// backChannelLogout handles OpenID Connect back-channel logout, which allows only the statuses 200 and 400.
func (s *Service) backChannelLogout(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 64<<10)
	w.Header().Set("Cache-Control", "no-store")
	if err := s.endSSOSessions(r.Context(), r.PostFormValue("logout_token")); err != nil {
		s.Logger.WarnContext(r.Context(), "identity provider", "error", err)
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	w.WriteHeader(http.StatusOK)
}

// endSSOSessions verifies the identity provider's logout token, and ends the sessions that it names.
func (s *Service) endSSOSessions(ctx context.Context, token string) error {
	who, err := s.SSO.Left(ctx, token)
	if err != nil {
		return err
	}
	users, err := s.Logins.UsersOfIdentity(ctx, who.Issuer, who.Subject)
	for _, user := range users {
		err = errors.Join(err, s.EndSessions(ctx, user, func(h StoredSession) bool {
			if own := h.stringValue(keySSOSession); own != "" && who.Session != "" {
				return own == who.Session
			}
			return h.stringValue(keySSOToken) != "" && who.Subject != ""
		}))
	}
	return err
}
