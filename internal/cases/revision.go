package cases

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// checkRevised refuses an answer whose purpose is to revise the form, if the form is unchanged.
func checkRevised(o Action, c answerForm) error {
	if o.Needs.Revises && c.amended == nil {
		return procedure.Invalidf("form.unchanged",
			"尚未更改任何内容。请先更正有误的字段；无需更正的，请选择其他答复。")
	}
	return nil
}

// checkStaffed refuses the answer o if its target post (to) has no enabled holder today. It checks only
// procedures defined as data.
func (s *Service) checkStaffed(ctx context.Context, loaded Loaded, o Action, to *procedure.Holder) error {
	if o.Needs.To == nil || loaded.Proc.Definition == "" || to == nil || to.User != "" {
		return nil
	}
	users, err := s.holdersOn(ctx, *to, s.Clock.Today())
	if err == nil && !slices.ContainsFunc(users, func(u record.User) bool { return !u.Disabled }) {
		return procedure.Invalidf("target.vacant",
			"%s暂无%s，派单后将无人办理。请改派其他单位，或请系统管理员先安排人员。", to.UnitName, to.Role.Title())
	}
	return err
}
