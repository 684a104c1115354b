package procedure

import (
	"slices"
	"strings"

	"gongzhi/internal/slicex"
)

// Addressee restricts whom an official may pick when an answer assigns the case to somebody. The assignee must have a
// certain job role (post) in an organisation (unit) at one of the given levels.
type Addressee struct {
	Role   Role    `json:"role" doc:"the post that the assignee must hold"`
	Levels []Level `json:"levels,omitempty" enum:"city,district,department,street,community" doc:"the levels of the units in which the assignee may be; absent: every level"`
	People int     `json:"people,omitempty" doc:"the most people who are chosen by name; absent: one post or person"`
	Least  int     `json:"least,omitempty" doc:"the fewest people who may be chosen"`
}

// CheckAssignee returns nil if the case may be assigned to h, whose unit is at level, and the refusal otherwise. h
// needs a.Role and one of a.Levels, if there are any, and must be a named person if a.People is set.
func (a Addressee) CheckAssignee(h *Holder, level Level) *Error {
	switch {
	case h == nil && a.People > 0:
		return Errorf(Invalid, "target.choice", "请选择人员。")
	case h == nil || h.Unit == "":
		return Errorf(Invalid, "target.choice", "请选择接收单位。")
	case a.People > 0 && h.User == "":
		return Errorf(Invalid, "target.person", "请选择具体人员，不得仅选择岗位。")
	case h.Role != a.Role:
		return Errorf(Invalid, "target.post", "仅可交给%s，%s不属于该岗位。", a.Role.Title(), h.Title())
	case len(a.Levels) > 0 && !slices.Contains(a.Levels, level):
		titles := slicex.Map(a.Levels, Level.Title)
		return Errorf(Invalid, "target.level", "仅可交由%s办理，%s属于%s。",
			strings.Join(titles, "、"), h.UnitName, level.Title())
	}
	return nil
}

// checkFurtherAssignees refuses more assignees than a.People, counting the first, and a person who is named twice.
func (a Addressee) checkFurtherAssignees(first Holder, more []Holder) *Error {
	if len(more) >= max(a.People, 1) {
		return Errorf(Invalid, "target.many", "最多选择 %d 人。", max(a.People, 1))
	}
	for i, h := range more {
		if h.User == first.User || slices.ContainsFunc(more[:i], func(o Holder) bool { return o.User == h.User }) {
			return Errorf(Invalid, "target.twice", "%s被重复选择。", h.UserName)
		}
	}
	return nil
}

// Titles returns the display names of some holders as one text.
func Titles(holders []Holder) string {
	return strings.Join(slicex.Map(holders, Holder.Title), "、")
}
