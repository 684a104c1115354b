package server

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// provenFor is how long somebody who has signed in, or has proved again who he is, may do what cannot be undone.
const provenFor = 10 * time.Minute

// proven refuses what cannot be undone to a session whose person has not shown lately who he is: everybody with a second factor, and where
// the rules say so everybody else. The console then asks for it (prove) and repeats the request as it was, under the same key.
func (s *Server) proven(ctx context.Context) error {
	m := manager(ctx)
	at := max(m.GetInt64(ctx, keyBorn), m.GetInt64(ctx, keyProved))
	if s.Now().Sub(time.Unix(at, 0)) < provenFor {
		return nil
	}
	f, err := s.Logins.Factor(ctx, whoIs(ctx).User.ID)
	if err != nil {
		return err
	}
	if f.On() {
		return rest.NewProblem(http.StatusForbidden, "proof.code", "为了确认是您本人，请输入动态口令。")
	}
	if r, err := s.signInRules(ctx); err != nil || !r.Again {
		return err
	}
	if bySSO(ctx) { // he may have no password
		return rest.NewProblem(http.StatusForbidden, "proof.signin", "为了确认是您本人，请退出后重新登录，再做一次。设置了动态口令就不用退出。")
	}
	return rest.NewProblem(http.StatusForbidden, "proof.password", "为了确认是您本人，请输入密码。")
}

// provenForPost asks for a proof where a post of the three officers (三员) changes hands.
func (s *Server) provenForPost(ctx context.Context, role procedure.Role) error {
	if !slices.Contains(procedure.Separated(), role) {
		return nil
	}
	return s.proven(ctx)
}

// prove takes the code of whoever has a second factor, and the password of everybody else.
func (s *Server) prove(ctx context.Context, in *rest.Body[ProofInput]) (*rest.Done, error) {
	user := whoIs(ctx).User.ID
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
		ok, err := s.isPassword(ctx, user, in.Body.Password, hash)
		if err != nil {
			return nil, err
		}
		if !ok {
			return nil, rest.Invalid("password.wrong", "密码不正确。")
		}
	}
	manager(ctx).Put(ctx, keyProved, s.Now().Unix())
	return &rest.Done{}, nil
}

// unproven says that a code is wrong to somebody who is signed in, and stays so.
func unproven(err error) error {
	if errors.Is(err, errCodeWrong) {
		return rest.Invalid("factor.code", "%s", errCodeWrong.Detail)
	}
	return err
}
