package auth

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// rulesSetting is the name of the setting that holds the sign-in rules. It exists once an administrator has
// saved them.
const rulesSetting = "signin.rules"

// storedRules are the stored sign-in rules. Since is the time from which password age is counted.
type storedRules struct {
	SignInRules
	Since time.Time `json:"since"`
}

// SignInRules returns the sign-in rules in force.
func (s *Service) SignInRules(ctx context.Context) (r storedRules, err error) {
	text, ok, err := s.Logins.Setting(ctx, rulesSetting)
	if err != nil {
		return r, err
	}
	if ok {
		if err := json.Unmarshal([]byte(text), &r); err != nil {
			return r, fmt.Errorf("the setting %s: %w", rulesSetting, err)
		}
	}

	r.SignInRules = r.withDefaults()
	return r, nil
}

// withDefaults turns on the rules that are on unless an administrator has turned them off.
func (r SignInRules) withDefaults() SignInRules {
	r.Initial, r.Again = cmp.Or(r.Initial, new(true)), cmp.Or(r.Again, new(true))
	return r
}

// withRevision returns stored rules as the API shows them.
func (r SignInRules) withRevision() SignInRules {
	r.Revised = rest.RevisionOf(r)
	return r
}

func (s *Service) getSignInRules(ctx context.Context, _ *rest.None) (*rest.Reply[SignInRules], error) {
	r, err := s.SignInRules(ctx)
	return rest.Answer(r.withRevision()), err
}

// saveSignInRules stores and audits the sign-in rules. It requires an administrator of the city, and re-authentication.
func (s *Service) saveSignInRules(ctx context.Context, in *rest.Body[SignInRules]) (*rest.Reply[SignInRules], error) {
	if err := s.Access.RequireCityAdmin(ctx); err != nil {
		return nil, err
	}
	if err := s.RequireProof(ctx); err != nil {
		return nil, err
	}

	r, err := s.SignInRules(ctx)
	if err != nil {
		return nil, err
	}
	if r.Days == 0 {
		r.Since = s.Clock.Engine()
	}

	stored := r.withRevision()
	r.SignInRules = in.Body.withDefaults()
	r.Revised = rest.Revised{}
	saved := r.withRevision()
	if err := in.Body.Check(stored.Revised, saved.Revised); err != nil {
		return nil, err
	}

	text, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}

	yes := map[bool]string{true: "是", false: "否"}
	said := fmt.Sprintf(
		"必须使用动态口令：%s；密码有效 %d 天；不得使用最近 %d 个历史密码；新账号须修改密码：%s；重要操作须验证密码：%s",
		yes[r.Factor], r.Days, r.Previous, yes[*r.Initial], yes[*r.Again],
	)

	return rest.Answer(saved), s.Logins.SaveAuditedSetting(ctx, rulesSetting, string(text), record.AuditEntry{
		Kind:    record.AuditAccount,
		What:    "修改登录规则",
		Area:    record.Everywhere,
		Changes: []record.AuditChange{{Name: "登录规则", After: said}},
	})
}

// needsFactor reports whether a user with these posts must have a second factor. The rules can require it of the
// holders of the three separated posts.
func (s *Service) needsFactor(ctx context.Context, posts []record.Post) (bool, error) {
	r, err := s.SignInRules(ctx)
	return r.Factor && slices.ContainsFunc(posts, access.InRole(procedure.SeparatedRoles()...)), err
}

// pendingSetup returns what a user must do first after signing in: access.FirstPassword (change the password),
// access.FirstFactor (set up a second factor) or "". withoutPassword means an SSO or workplace sign-in, which never
// requires a password change.
func (s *Service) pendingSetup(
	ctx context.Context, user record.User, posts []record.Post, withoutPassword bool,
) (string, error) {
	r, err := s.SignInRules(ctx)
	if err != nil {
		return "", err
	}

	since := user.PasswordSince
	if since.IsZero() {
		since = r.Since
	}
	if !withoutPassword &&
		(user.PasswordGiven || (r.Days > 0 && s.Clock.Engine().Sub(since) >= time.Duration(r.Days)*24*time.Hour)) {
		return access.FirstPassword, nil
	}
	if needed, err := s.needsFactor(ctx, posts); err != nil || !needed {
		return "", err
	}

	f, err := s.Logins.Factor(ctx, user.ID)
	if err != nil || f.On() {
		return "", err
	}
	return access.FirstFactor, nil
}

// updatePendingSetup recomputes the setup step that the session must still complete. It does nothing if
// none was pending.
func (s *Service) updatePendingSetup(ctx context.Context) error {
	if sessionManager(ctx).GetString(ctx, keyFirst) == "" {
		return nil
	}
	s.Access.InvalidateCache()
	a, err := s.Access.Account(ctx, access.From(ctx).User.ID)
	if err != nil {
		return err
	}
	first, err := s.pendingSetup(ctx, a.User, a.Posts, isSSOSession(ctx) || isWorkplaceSession(ctx))
	if err == nil {
		sessionManager(ctx).Put(ctx, keyFirst, first)
	}
	return err
}

// isPreviousPassword returns n, how many previous passwords the sign-in rules forbid, and whether password is among
// the user's last n.
func (s *Service) isPreviousPassword(ctx context.Context, user, password string) (int, bool, error) {
	r, err := s.SignInRules(ctx)
	if err != nil || r.Previous == 0 {
		return 0, false, err
	}
	previous, err := s.Logins.PreviousPasswords(ctx, user, r.Previous)
	if err != nil {
		return 0, false, err
	}
	for _, hash := range previous {
		if ok, err := s.hasher.matches(ctx, password, hash); ok || err != nil {
			return r.Previous, ok, err
		}
	}
	return r.Previous, false, nil
}
