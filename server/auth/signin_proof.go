package auth

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"gongzhi/internal/access"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// ProofLifetime is how long somebody who has signed in, or has proved again who he is, may do what cannot be undone.
const ProofLifetime = 10 * time.Minute

// RequireProof refuses what cannot be undone to a session whose person has not shown lately who he is: everybody with a second factor, and where
// the rules say so everybody else. The console then asks for it (prove) and repeats the request as it was, under the same key.
func (s *Service) RequireProof(ctx context.Context) error {
	m := manager(ctx)
	at := max(m.GetInt64(ctx, keyStarted), m.GetInt64(ctx, keyProved))
	if s.Clock.Engine().Sub(time.Unix(at, 0)) < ProofLifetime {
		return nil
	}
	f, err := s.Logins.Factor(ctx, access.From(ctx).User.ID)
	if err != nil {
		return err
	}
	if f.On() {
		return rest.NewProblem(http.StatusForbidden, "proof.code", "为了确认是您本人，请输入动态口令。")
	}
	if r, err := s.SignInRules(ctx); err != nil || !r.Again {
		return err
	}
	if bySSO(ctx) { // he may have no password
		return rest.NewProblem(http.StatusForbidden, "proof.signin", "为了确认是您本人，请退出后重新登录，再做一次。设置了动态口令就不用退出。")
	}
	return rest.NewProblem(http.StatusForbidden, "proof.password", "为了确认是您本人，请输入密码。")
}

// RequireProofForPost asks for a proof where a post of the three officers (三员) changes hands.
func (s *Service) RequireProofForPost(ctx context.Context, role procedure.Role) error {
	if !slices.Contains(procedure.Separated(), role) {
		return nil
	}
	return s.RequireProof(ctx)
}

// prove takes the code of whoever has a second factor, and the password of everybody else.
func (s *Service) prove(ctx context.Context, in *rest.Body[ProofInput]) (*rest.Done, error) {
	user := access.From(ctx).User.ID
	f, err := s.Logins.Factor(ctx, user)
	if err != nil {
		return nil, err
	}
	if f.On() {
		if err := s.acceptCode(ctx, user, f, in.Body.Code); err != nil {
			return nil, unproven(err)
		}
	} else {
		_, hash, err := s.Reader.UserByLogin(ctx, user)
		if err != nil {
			return nil, err
		}
		ok, err := s.IsPassword(ctx, user, in.Body.Password, hash)
		if err != nil {
			return nil, err
		}
		if !ok {
			return nil, rest.Invalid("password.wrong", "密码不正确。")
		}
	}
	manager(ctx).Put(ctx, keyProved, s.Clock.Engine().Unix())
	return &rest.Done{}, nil
}

// unproven says that a code is wrong to somebody who is signed in, and stays so.
func unproven(err error) error {
	if errors.Is(err, errCodeWrong) {
		return rest.Invalid("factor.code", "%s", errCodeWrong.Detail)
	}
	return err
}
