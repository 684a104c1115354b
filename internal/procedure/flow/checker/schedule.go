package checker

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

// maxPeriodLength is the length of 2027年第1季度, in characters.
const maxPeriodLength = 9

// checkSchedule checks that a scheduled filing is accepted without any user input.
func (c *checker) checkSchedule() {
	d, s := c.d, c.d.Schedule
	if s == nil || len(d.Starts) == 0 {
		return
	}

	c.at = flow.Flaw{Message: "定期发起"}
	post := d.ScheduledPost()
	level := post.Role.Level()
	period := d.Field(s.PeriodField)
	unit := d.Field(s.UnitField)
	plain := func(f *flow.Field, t procedure.FieldType) bool {
		return f != nil && f.Type == t && c.isAlwaysFiled(f.Name) && len(f.Only) == 0
	}
	c.checkNamedHolders(post)

	switch {
	case !s.Valid():
		c.addFlaw("schedule", "请选择发起周期（每月、每季度或每年）、月份及日期（1 至 31 日）")
	case post.Role.IsAllStaff():
		c.addFlaw("schedule", "定期发起的办件登记在「发起岗位」中的首个岗位名下，请将具体岗位排在首位")
	case d.Public:
		c.addFlaw("schedule", "居民提交的事项不得定期自动发起")
	case level != procedure.Community && level != procedure.Street && len(s.Units) == 0:
		c.addFlaw("schedule", "%s不是社区或街道的岗位，请指定发起范围", d.PostTitle(post.Role))
	case !plain(period, procedure.FieldText) || period.Limit() < maxPeriodLength:
		c.addFlaw("schedule", "期次字段须为发起时必填的非保密单行文字，字数上限不低于 %d 字", maxPeriodLength)
	case !plain(unit, procedure.FieldUnit) || unit.Level != level:
		c.addFlaw("schedule", "单位字段须为发起时必填、选择单个%s的非保密字段；办件登记在%s名下",
			level.Title(), d.PostTitle(post.Role))
	default:
		c.checkScheduledForm(s)
	}
}

// checkScheduledForm checks that the title names period and unit, that a scheduled filing needs no other field, and
// that what is computed from the empty fields is within its bounds.
func (c *checker) checkScheduledForm(s *flow.Schedule) {
	isSound := len(c.flaws) == 0 // only then can the fields be computed
	if names := flow.VariablesIn(
		c.d.Title,
	); !slices.Contains(names, s.PeriodField) ||
		!slices.Contains(names, s.UnitField) {
		c.addFlaw("schedule", "办件标题须包含%s和%s，以区分各期、各单位的办件",
			c.d.DisplayName(s.UnitField), c.d.DisplayName(s.PeriodField))
	}

	filer := procedure.SystemSchedule
	filer.Role = c.d.ScheduledPost().Role
	reader := flow.NewFormReader(c.d, flow.Values{flow.FilerValue(filer)})

	for _, f := range c.d.Form {
		if f.At != "" || f.Name == s.PeriodField || f.Name == s.UnitField {
			continue
		}

		c.at = flow.Flaw{Field: f.Name, Message: "字段「" + f.Title + "」"}
		switch {
		case reader.Values.Hold(f.When) && !f.Optional && f.Type != procedure.FieldYes:
			c.addFlaw("schedule", "定期自动发起时无人填表。请改在办理环节填写，或设为选填")
		case f.Computed != nil && isSound:
			c.checkComputedFromNothing(reader, f)
		}
	}
}

// checkComputedFromNothing computes a field as the filing of an empty form does, and adds a flaw if that is refused.
func (c *checker) checkComputedFromNothing(reader *flow.FormReader, f flow.Field) {
	before := len(reader.Findings)
	_ = reader.ComputeField(context.Background(), f, nil) // it reads nothing unless the form names a person
	for _, found := range reader.Findings[before:] {
		if found.Level == procedure.Block {
			c.addFlaw("schedule", "定期自动发起时无人填表，将无法发起：%s。请改在办理环节计算，或取消该限制", found.Message)
		}
	}
}
