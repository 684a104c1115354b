package cases

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// A task is unmanned if nobody can do it, because its post (a role in a unit) is vacant or all its holders' accounts
// are disabled. This file finds out which of the two is the cause.

// holdersOn returns the accounts that hold a post on a civil day, disabled ones included.
func (s *Service) holdersOn(ctx context.Context, h procedure.Holder, day string) ([]record.User, error) {
	filter := record.UserFilter{Unit: h.Unit}
	if h.User != "" {
		filter = record.UserFilter{ID: h.User}
	}
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}
	holds := func(p record.Post) bool { return access.ConfersRights(p, h, units) && p.From <= day && !p.Ended(day) }
	users, err := s.People.Users(ctx, filter)
	return slices.DeleteFunc(users, func(u record.User) bool { return !slices.ContainsFunc(u.Posts, holds) }), err
}

// allDisabled reports whether there are users and all of them are disabled.
func allDisabled(users []record.User) bool {
	return len(users) > 0 && !slices.ContainsFunc(users, func(u record.User) bool { return !u.Disabled })
}

// hasOnlyDisabledHolders reports whether t is flagged as unmanned and its post has holders today, all with
// disabled accounts.
func (s *Service) hasOnlyDisabledHolders(ctx context.Context, t record.Task) (bool, error) {
	if !t.Unmanned {
		return false, nil
	}
	users, err := s.holdersOn(ctx, t.Holder, s.Clock.Today())
	return allDisabled(users), err
}

// SpecifyUnmannedCause returns text, the sentence of event e. For a TaskUnmanned event it replaces "vacant or disabled"
// by the cause that applied on e's day. It leaves text unchanged if a holder of that day can act now, and in a closed
// case, because later merges and appointments go on changing the posts of past days.
func (s *Service) SpecifyUnmannedCause(
	ctx context.Context, loaded Loaded, e procedure.Event, text string,
) (string, error) {
	var p procedure.Tasked
	if e.Type != procedure.TaskUnmanned || !loaded.Case.State.Open() || json.Unmarshal(e.Data, &p) != nil {
		return text, nil
	}

	i := slices.IndexFunc(loaded.Tasks, func(t record.Task) bool { return t.ID == p.Task })
	if i < 0 {
		return text, nil
	}

	for _, h := range []procedure.Holder{loaded.Tasks[i].Holder, loaded.Tasks[i].Post()} { // it may have moved since
		who := h.UnitName + "的" + h.RoleName
		either := "岗位空缺或账号停用"
		vacant := "岗位空缺"

		disabled := "账号已停用"
		if h.User != "" {
			who = h.Title()
			either = "的账号已停用或已没有岗位"
			vacant = "已不在原岗位"
			disabled = "的账号已停用"
		}

		if p.Text != who+either { // Stored events contain these words.
			continue
		}

		users, err := s.holdersOn(ctx, h, calendar.DateOf(e.At).String())
		switch {
		case len(users) == 0:
			text = strings.Replace(text, either, vacant, 1)
		case allDisabled(users):
			text = strings.Replace(text, either, disabled, 1)
		}

		return text, err
	}

	return text, nil
}
