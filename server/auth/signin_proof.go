package auth

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

// ProofLifetime is how long after a sign-in or re-authentication irreversible actions are allowed.
const ProofLifetime = 10 * time.Minute

// RequireProof returns a refusal that asks for re-authentication, unless the user authenticated within ProofLifetime.
// A sign-in at which nobody has asked the user, as in a workplace app, counts only with a second factor. The sign-in
// rules may let users without one pass, and so does the fictional district a visitor who has entered without a
// password. After a refusal the console calls reauthenticate, and repeats its request with the same idempotency key.
func (s *Service) RequireProof(ctx context.Context) error {
	m := sessionManager(ctx)
	recent := func(key string) bool { return s.Clock.Engine().Sub(time.Unix(m.GetInt64(ctx, key), 0)) < ProofLifetime }
	wasAsked := !isWorkplaceSession(ctx) && m.GetString(ctx, keySSOStale) == ""
	if recent(keyProved) || (recent(keyStarted) && wasAsked) {
		return nil
	}

	f, err := s.Logins.Factor(ctx, access.From(ctx).User.ID)
	if err != nil {
		return err
	}
	if f.On() && recent(keyStarted) { // the app signs in whoever holds the phone, so that counts only with a code
		return nil
	}
	if f.On() {
		return rest.NewProblem(http.StatusForbidden, "proof.code", "为验证您的身份，请输入动态口令。")
	}
	if r, err := s.SignInRules(ctx); err != nil || !*r.Again || s.isDemoEntry(ctx) {
		return err
	}
	if isSSOSession(ctx) { // the user may have no password
		return rest.NewProblem(http.StatusForbidden, "proof.signin",
			"为验证您的身份，请重新登录后再次操作。设置动态口令后可免去重新登录。")
	}

	return rest.NewProblem(http.StatusForbidden, "proof.password", "为验证您的身份，请输入密码。")
}

// RequireProofForPost is RequireProof for a change to one of the three separated posts (三员). Other roles pass.
func (s *Service) RequireProofForPost(ctx context.Context, role procedure.Role) error {
	if !slices.Contains(procedure.SeparatedRoles(), role) {
		return nil
	}
	return s.RequireProof(ctx)
}

// reauthenticate checks the user's code if there is a second factor, otherwise the password, and notes the
// time in the session.
func (s *Service) reauthenticate(ctx context.Context, in *rest.Body[ProofInput]) (*rest.Done, error) {
	user := access.From(ctx).User.ID
	f, err := s.Logins.Factor(ctx, user)
	if err != nil {
		return nil, err
	}
	if f.On() {
		if err := s.acceptCode(ctx, user, f, in.Body.Code); err != nil {
			return nil, asInvalidCode(err)
		}
	} else if err := s.requirePassword(ctx, user, in.Body.Password, "密码不正确。"); err != nil {
		return nil, err
	}
	sessionManager(ctx).Put(ctx, keyProved, s.Clock.Engine().Unix())
	return &rest.Done{}, nil
}

// asInvalidCode turns errCodeWrong into a 422, because its 401 would sign the user out of the console. Other
// errors stay unchanged.
func asInvalidCode(err error) error {
	if errors.Is(err, errCodeWrong) {
		return procedure.Invalidf("factor.code", "%s", errCodeWrong.Detail)
	}
	return err
}
