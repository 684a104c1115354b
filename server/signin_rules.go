package server

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"time"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// rulesSetting is where the rules are kept. Where there are none, nobody is asked for more than a password.
const rulesSetting = "signin.rules"

// keptRules are the rules with the moment from which passwords have an age.
type keptRules struct {
	SignInRules
	Since time.Time `json:"since"`
}

func (s *Server) signInRules(ctx context.Context) (r keptRules, err error) {
	text, ok, err := s.Logins.Setting(ctx, rulesSetting)
	if err != nil || !ok {
		return r, err
	}
	if err := json.Unmarshal([]byte(text), &r); err != nil {
		return r, fmt.Errorf("the setting %s: %w", rulesSetting, err)
	}
	return r, nil
}

func (s *Server) getSignInRules(ctx context.Context, _ *rest.None) (*rest.Reply[SignInRules], error) {
	r, err := s.signInRules(ctx)
	return rest.Answer(r.SignInRules), err
}

func (s *Server) saveSignInRules(ctx context.Context, in *rest.Body[SignInRules]) (*rest.Reply[SignInRules], error) {
	if err := s.forAll(ctx); err != nil {
		return nil, err
	}
	if err := s.proven(ctx); err != nil {
		return nil, err
	}
	r, err := s.signInRules(ctx)
	if err != nil {
		return nil, err
	}
	if r.Days == 0 {
		r.Since = s.Now()
	}
	r.SignInRules = in.Body
	text, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}
	if err := s.Logins.SaveSetting(ctx, rulesSetting, string(text)); err != nil {
		return nil, err
	}
	yes := map[bool]string{true: "是", false: "否"}
	said := fmt.Sprintf("必须使用动态口令：%s；密码有效 %d 天；不能再用最近 %d 个；新账号先改密码：%s；重要操作再输密码：%s",
		yes[r.Factor], r.Days, r.Former, yes[r.Initial], yes[r.Again])
	return rest.Answer(r.SignInRules), s.Deeds.NoteDeed(ctx, record.Deed{Kind: record.DeedAccount, What: "修改登录规则", Area: record.Everywhere,
		Changes: []record.DeedChange{{Name: "登录规则", After: said}}})
}

// needsFactor tells whether somebody with these posts must have a second factor: the three officers can be made to use one.
func (s *Server) needsFactor(ctx context.Context, posts []record.Post) (bool, error) {
	r, err := s.signInRules(ctx)
	return r.Factor && slices.ContainsFunc(posts, func(p record.Post) bool { return slices.Contains(procedure.Separated(), p.Role) }), err
}

// What somebody has to do before anything else.
const (
	firstPassword = "password"
	firstFactor   = "factor"
)

// first is what somebody who signs in has to do before anything else; empty: nothing. Whoever is signed in already is not interrupted.
func (s *Server) first(ctx context.Context, a account, withoutPassword bool) (string, error) {
	r, err := s.signInRules(ctx)
	if err != nil {
		return "", err
	}
	since := a.user.PasswordSince
	if since.IsZero() {
		since = r.Since
	}
	if !withoutPassword && (a.user.PasswordGiven || r.Days > 0 && s.Now().Sub(since) >= time.Duration(r.Days)*24*time.Hour) {
		return firstPassword, nil
	}
	if needed, err := s.needsFactor(ctx, a.posts); err != nil || !needed {
		return "", err
	}
	f, err := s.Logins.Factor(ctx, a.user.ID)
	if err != nil || f.On() {
		return "", err
	}
	return firstFactor, nil
}

// settle notes what is left to do first after somebody has done it.
func (s *Server) settle(ctx context.Context) error {
	if manager(ctx).GetString(ctx, keyFirst) == "" {
		return nil
	}
	s.directory.forget()
	a, err := s.account(ctx, whoIs(ctx).User.ID)
	if err != nil {
		return err
	}
	first, err := s.first(ctx, a, bySSO(ctx))
	if err == nil {
		manager(ctx).Put(ctx, keyFirst, first)
	}
	return err
}

// unsettled is what a session hears that has something else to do first.
func unsettled(first string) error {
	if first == firstFactor {
		return rest.NewProblem(http.StatusForbidden, "first.factor", "您的岗位必须使用动态口令，请先在「我的账号」设置。")
	}
	return rest.NewProblem(http.StatusForbidden, "first.password", "密码是别人设置的，或者已经到期。请先修改密码。")
}

// wasPassword tells whether somebody had a password among the last ones that the rules bar.
func (s *Server) wasPassword(ctx context.Context, user, password string) (int, bool, error) {
	r, err := s.signInRules(ctx)
	if err != nil || r.Former == 0 {
		return 0, false, err
	}
	former, err := s.Logins.FormerPasswords(ctx, user, r.Former)
	if err != nil {
		return 0, false, err
	}
	for _, hash := range former {
		if ok, err := s.gate.matches(ctx, password, hash); ok || err != nil {
			return r.Former, ok, err
		}
	}
	return r.Former, false, nil
}
