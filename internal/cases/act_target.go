package cases

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Some actions, such as transferring a task, need a recipient. This file validates that target, which is either a
// post (a role in an organisational unit) or a named person.

// Target validates the requested recipient of an action, and returns it as a post of a unit or an active person in it,
// or nil if the action takes none. It refuses a disabled unit other than the user's, a read-only person unless the
// action sends a copy, and an operator's transfer to self.
func (s *Service) Target(ctx context.Context, action Action, target *Target) (*procedure.Holder, error) {
	if !action.Needs.Target {
		if target != nil {
			return nil, procedure.Invalidf("target.unexpected", "该操作无需选择对象。")
		}
		return nil, nil
	}

	namesOnlyUnit := target != nil && target.Role == "" && target.User == ""
	if namesOnlyUnit && action.Needs.To != nil {
		target = &Target{Unit: target.Unit, Role: action.Needs.To.Role} // the answer determines the role
	}
	namesPostOrPerson := target != nil && (target.Role == "") != (target.User == "")
	if !namesPostOrPerson {
		return nil, procedure.Invalidf("target.choice", "请选择岗位或人员。")
	}

	unit, err := s.findTargetUnit(ctx, target.Unit)
	if err != nil {
		return nil, err
	}

	var holder procedure.Holder
	if target.Role != "" {
		holder, err = s.findTargetPost(ctx, unit, target.Role)
	} else {
		holder, err = s.findTargetPerson(ctx, action, unit, target.User)
	}
	if err != nil {
		return nil, err
	}

	return &holder, requireOtherHolder(access.From(ctx), action, holder)
}

// findTargetUnit returns the unit with a code. It refuses a disabled unit unless it is the user's own, because a
// disabled unit finishes its own running cases.
func (s *Service) findTargetUnit(ctx context.Context, code string) (record.Unit, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return record.Unit{}, err
	}

	unit, ok := units[code]
	if !ok {
		return record.Unit{}, procedure.Invalidf("target.unit", "未找到代码为 %s 的单位。", code)
	}
	if err := access.RequireInUse(unit); err != nil && unit.Code != access.From(ctx).Active.Unit {
		return record.Unit{}, err
	}
	return unit, nil
}

// findTargetPost returns a post of a unit as the recipient of an action.
func (s *Service) findTargetPost(ctx context.Context, unit record.Unit, role procedure.Role) (procedure.Holder, error) {
	title, err := s.postTitle(ctx, unit, role)
	if err != nil {
		return procedure.Holder{}, err
	}
	return procedure.Holder{Unit: unit.Code, UnitName: unit.Name, Role: role, RoleName: title}, nil
}

// findTargetPerson returns the user with a login as the recipient of an action. The user must hold a post in the unit
// today and, unless the action sends a copy, one that is not read-only.
func (s *Service) findTargetPerson(
	ctx context.Context, action Action, unit record.Unit, login string,
) (procedure.Holder, error) {
	user, _, err := s.People.UserByLogin(ctx, login)
	if err != nil {
		return procedure.Holder{}, err
	}
	posts, err := s.People.PostsOf(ctx, user.ID, s.Clock.Today())
	if err != nil {
		return procedure.Holder{}, err
	}

	postsInUnit := slicex.Filter(posts, func(post record.Post) bool { return post.Unit == unit.Code })
	if user.Disabled || len(postsInUnit) == 0 {
		return procedure.Holder{}, procedure.Invalidf("target.absent", "%s目前不在%s任职，不能办理。",
			user.Title(), unit.Name)
	}
	mayAct := slices.ContainsFunc(postsInUnit, func(post record.Post) bool { return !post.Role.IsReadOnly() })
	if action.Action != procedure.ActCopy && !mayAct {
		return procedure.Holder{}, procedure.Invalidf(
			"target.read_only", "%s的岗位仅有查阅权限，请另选办理人；如需告知，可使用抄送。", user.Title())
	}

	holder := procedure.Holder{Unit: unit.Code, UnitName: unit.Name, User: user.ID, UserName: user.TitleInUnit()}
	to := action.Needs.To
	if to != nil && slices.ContainsFunc(postsInUnit, func(post record.Post) bool { return post.Role == to.Role }) {
		holder.Role = to.Role // the person is named as a holder of this post
	}
	return holder, nil
}

func (s *Service) unitLevel(ctx context.Context, code string) (procedure.Level, error) {
	units, err := s.Access.Units(ctx)
	return units[code].Level, err
}

// requireOtherHolder refuses an operator's transfer (改派) of a task to the operator, or to any post that the operator
// holds.
func requireOtherHolder(who *access.Principal, action Action, to procedure.Holder) error {
	isRecipient := func(post record.Post) bool {
		isOwnOffice := to.Role.IsOffice() && post.Unit == to.Unit && post.Carries(to.Role)
		return isOwnOffice || to.IsHeldBy(procedure.Actor{User: who.User.ID, Unit: post.Unit, Role: post.Role})
	}

	isOperatorsTransfer := action.Action == procedure.ActTransfer && slices.Contains(access.Operators, who.Active.Role)
	if isOperatorsTransfer && slices.ContainsFunc(who.Posts, isRecipient) {
		return procedure.Invalidf("target.self", "改派须交给他人，不得交给您本人任职的岗位。")
	}
	return nil
}
