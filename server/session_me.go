package server

import (
	"context"
	"slices"

	"gongzhi/internal/personal"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/polls"
	"gongzhi/server/rest"
)

func (s *Server) me(ctx context.Context, _ *rest.None) (*rest.Reply[Me], error) {
	return s.meOf(ctx, whoIs(ctx))
}

func (s *Server) meOf(ctx context.Context, who *Principal) (*rest.Reply[Me], error) {
	counts, err := s.countsOf(ctx, who)
	if err != nil {
		return nil, err
	}
	_, buys := buyer(who)
	me := Me{
		User:  UserRef{ID: who.User.ID, Name: who.User.Name},
		Posts: who.Posts, Active: who.Active, Demo: s.Demo, Now: s.now(), Counts: counts,
		Menu: s.menu(who.Active.Role, who.District), First: who.First,
		May: MeRights{Operate: slices.Contains(operators, who.Active.Role), KeepList: slices.Contains(keepList.Roles, who.Active.Role), Buy: buys,
			Audit: slices.Contains(audit.Roles, who.Active.Role)},
	}
	for _, r := range who.Represents {
		me.Represents = append(me.Represents, Represented{User: r.From, Name: r.FromName, Until: r.End, Kinds: r.Kinds})
	}
	return rest.Answer(me), nil
}

// menu lists what a role may open: the entries of the console's left side.
func (s *Server) menu(role procedure.Role, district string) []string {
	menu := []string{"desk"}
	if slices.ContainsFunc(s.Catalog(), func(p procedure.Procedure) bool { return p.Starts(role) && p.Offered(district) }) {
		menu = append(menu, "launch")
	}
	menu = append(menu, "cases")
	for _, board := range []struct{ of, entry string }{{procedure.Polls, "votes"}, {procedure.Elections, "elections"}} {
		takesPart := func(p procedure.Procedure) bool {
			return p.Board == board.of && (p.Starts(role) || slices.Contains(polls.Enterers(p), role))
		}
		if slices.ContainsFunc(s.Catalog(), takesPart) || slices.Contains(districtRoles, role) {
			menu = append(menu, board.entry)
		}
	}
	if slices.Contains(serving, role) || role == procedure.StreetHead || slices.Contains(districtRoles, role) {
		menu = append(menu, "contracts")
	}
	menu = append(menu, "lists", "notices", "deadlines", "registers")
	if slices.Contains(watchers, role) {
		menu = append(menu, "ops")
	}
	if slices.Contains(heads, role) || slices.Contains(districtRoles, role) {
		menu = append(menu, "stats")
	}
	if measured(role) {
		menu = append(menu, "indicators")
	}
	if slices.Contains(design.Roles, role) {
		menu = append(menu, "definitions")
	}
	if role == procedure.Admin || slices.Contains(audit.Roles, role) {
		menu = append(menu, "admin")
	}
	return menu
}

func (s *Server) switchPost(ctx context.Context, in *rest.Body[PostInput]) (*rest.Reply[Me], error) {
	who := whoIs(ctx)
	post, ok := postByID(who.Posts, in.Body.Post)
	if !ok {
		return nil, procedure.Errorf(procedure.NotFound, "post.not_found", "您没有这个岗位，或任期已结束。")
	}
	manager(ctx).Put(ctx, keyPost, post.ID)
	a, err := s.account(ctx, who.User.ID)
	if err != nil {
		return nil, err
	}
	units, err := s.unitsByCode(ctx)
	if err != nil {
		return nil, err
	}
	return s.meOf(ctx, newPrincipal(a, post, units))
}

func (s *Server) demoAccounts(ctx context.Context, _ *rest.None) (*rest.Reply[[]DemoAccount], error) {
	if !s.Demo {
		return nil, errNotFound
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
		a := DemoAccount{Login: u.ID, Name: u.Name, UnitName: post.UnitName, RoleName: post.Role.Title(), Password: s.DemoPassword, Try: s.DemoTries[u.ID]}
		a.Busy = s.DemoBusy != nil && s.DemoBusy()
		if a.Try != "" {
			if a.Waiting, err = s.waitingFor(ctx, u.ID, post); err != nil {
				return nil, err
			}
		}
		accounts = append(accounts, a)
	}
	return rest.Answer(accounts), nil
}

// waitingFor counts the open tasks of somebody in one of the posts.
func (s *Server) waitingFor(ctx context.Context, user string, post record.Post) (int, error) {
	a, err := s.account(ctx, user)
	if err != nil {
		return 0, err
	}
	units, err := s.unitsByCode(ctx)
	if err != nil {
		return 0, err
	}
	counts, err := s.countsOf(ctx, newPrincipal(a, post, units))
	return counts.Todo, err
}

// person is an account as others see it.
func person(u record.User) Person {
	return Person{User: u.ID, Name: u.Name, Disabled: u.Disabled, Posts: u.Posts}
}

// signInNotice tells officials what becomes of their data, before they sign in.
func (s *Server) signInNotice(context.Context, *rest.None) (*rest.Reply[personal.Notice], error) {
	return rest.Answer(personal.Newest(personal.Official)), nil
}
