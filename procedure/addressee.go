package procedure

import (
	"slices"
	"strings"
)

// Addressee restricts to whom an answer may assign a case: the holder of a post in a unit at one of the given levels.
type Addressee struct {
	Role   Role    `json:"role"`
	Levels []Level `json:"levels,omitempty" enum:"city,district,department,street,community"` // none: at every level
}

// Admits validates the assignee h, whose unit is at level, and returns nil if h is allowed. A named person must come with
// their post.
func (a Addressee) Admits(h *Holder, level Level) *Error {
	switch {
	case h == nil || h.Unit == "":
		return Errorf(Invalid, "target.choice", "请选择交给哪个单位。")
	case h.Role != a.Role:
		return Errorf(Invalid, "target.post", "只能交给%s，%s不是。", a.Role.Title(), h.Title())
	case len(a.Levels) > 0 && !slices.Contains(a.Levels, level):
		var titles []string
		for _, l := range a.Levels {
			titles = append(titles, l.Title())
		}
		return Errorf(Invalid, "target.level", "只能交给%s，%s是%s。", strings.Join(titles, "、"), h.UnitName, level.Title())
	}
	return nil
}
