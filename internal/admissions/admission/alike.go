package admission

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file detects that two applications ask the communities for the same work.

// Running is an open application, with the fields that another one is compared with.
type Running struct {
	Number     string
	Department string // the department's name
	State      procedure.CaseState
	Form       Form
}

// minTitleLikeness is how similar two titles must be, out of 100, to be taken for the same work. It is a product
// default, not a legal rule.
const minTitleLikeness = 60

// IsSameWork reports whether two applications have similar titles, overlapping periods and at least one
// community in common.
func (f Form) IsSameWork(o Form) bool {
	return f.hasSimilarTitle(o.Title) && f.overlapsInTime(o) && f.sharesCommunity(o)
}

func (f Form) sharesCommunity(o Form) bool {
	return slices.ContainsFunc(f.Communities, func(c string) bool { return slices.Contains(o.Communities, c) })
}

func (f Form) hasSimilarTitle(title string) bool {
	return rules.Likeness(f.Title, title) >= minTitleLikeness
}

// overlapsInTime reports whether the work periods of two applications overlap. A period without an end date never ends.
func (f Form) overlapsInTime(o Form) bool {
	return (f.End.IsZero() || !f.End.Before(o.Start)) && (o.End.IsZero() || !o.End.Before(f.Start))
}

// Stage returns the label of the application's state, 执行中 (being carried out) or 办理中 (being processed), and not
// a stage's name. It is for users who may not open the case.
func (r Running) Stage() string {
	if r.State == procedure.Executing {
		return "执行中"
	}
	return "办理中"
}
