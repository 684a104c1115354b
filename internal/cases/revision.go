package cases

import (
	"context"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// checkRevised refuses an answer whose purpose is to revise the form, if the form is unchanged.
func checkRevised(o Action, c answerForm) error {
	if o.Needs.Revises && c.amended == nil {
		return procedure.Invalidf("form.unchanged",
			"还没有更改任何内容。请先改正选错的栏目；不需要更正的，请选别的答复。")
	}
	return nil
}

// checkStaffed refuses the answer o if its target post (to) has no enabled holder today. It checks only
// procedures defined as data.
func (s *Service) checkStaffed(ctx context.Context, loaded Loaded, o Action, to *procedure.Holder) error {
	if o.Needs.To == nil || loaded.proc.Definition == "" || to == nil || to.User != "" {
		return nil
	}
	users, err := s.holdersOn(ctx, *to, s.Clock.Today())
	if err == nil && !slices.ContainsFunc(users, func(u record.User) bool { return !u.Disabled }) {
		return procedure.Invalidf("target.vacant",
			"%s现在没有%s，派过去没有人办。请改派别的单位，或者请系统管理员先安排人员。", to.UnitName, to.Role.Title())
	}
	return err
}
