package auth

import (
	"context"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// IsFictional reports whether this is the demo's fictional district, whose password is published. A training district
// is not. The program learns it from the mark that a database gets while it is empty, and keeps for ever.
func (s *Service) IsFictional() bool { return s.Demo && s.DemoPassword != "" }

// isPlayingPast reports whether the fictional district is still creating its past cases.
func (s *Service) isPlayingPast() bool { return s.IsFictional() && s.DemoBusy != nil && s.DemoBusy() }

// listDemoAccounts lists the demonstration's accounts with their password. Elsewhere it returns not found.
func (s *Service) listDemoAccounts(ctx context.Context, _ *rest.None) (*rest.Reply[[]DemoAccount], error) {
	if !s.IsFictional() {
		return nil, procedure.ErrNotFound
	}

	users, err := s.Reader.Users(ctx, record.UserFilter{InUse: true})
	if err != nil {
		return nil, err
	}

	accounts := []DemoAccount{}
	for _, u := range users {
		if len(u.Posts) == 0 {
			continue
		}

		post := u.Posts[0]
		accounts = append(accounts, DemoAccount{
			Login:    u.ID,
			Name:     u.Name,
			Unit:     post.Unit,
			UnitName: post.UnitName,
			Role:     post.Role,
			RoleName: post.Title(),
			Password: s.DemoPassword,
			Busy:     s.isPlayingPast(),
		})
	}

	return rest.Answer(accounts), nil
}

// enterDemo signs a visitor in as a person of the fictional district, without asking for the password. Elsewhere it
// returns not found. It opens only what the published password opens: an account with another password, or with a
// second factor, is refused.
func (s *Service) enterDemo(ctx context.Context, in *rest.Body[DemoEntry]) (*rest.Reply[Me], error) {
	if !s.IsFictional() {
		return nil, procedure.ErrNotFound
	}

	user, hash, err := s.Reader.UserByLogin(ctx, in.Body.Login)
	if err != nil && procedure.AsError(err) == nil {
		return nil, err
	}
	isPublished, err := s.hasher.matches(ctx, s.DemoPassword, hash)
	if err != nil {
		return nil, err
	}
	if !isPublished || user.Disabled {
		return nil, procedure.Errorf(procedure.Forbidden, "demo.private",
			"该账号不存在、已停用或另设了密码，不能免密进入。请用账号和密码登录。")
	}

	me, err := s.signIn(ctx, user, "", 0, keyDemoEntry)
	if err != nil {
		return nil, err
	}
	sessionManager(ctx).Put(ctx, keyDemoEntry, true)
	return me, nil
}

// isDemoEntry reports whether the session was started by enterDemo, so that its user may not know the password.
func (s *Service) isDemoEntry(ctx context.Context) bool {
	return s.IsFictional() && sessionManager(ctx).GetBool(ctx, keyDemoEntry)
}
