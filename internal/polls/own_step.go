package polls

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// IsOwnStep reports whether the filer could answer a stage of the filing unit herself: she holds its post, as a
// director who is also the Party secretary does, and is not recused from it. Her filing then stands for her consent.
// That is never so for a deputy who files in somebody's place.
func IsOwnStep(
	ctx context.Context, r procedure.Staffing, p procedure.Procedure, s procedure.Stage, by procedure.Actor,
	now time.Time,
) (bool, error) {
	if by.For != "" || p.ExcludesApplicant(s, by.Role) {
		return false, nil
	}

	post := procedure.Holder{Unit: by.Unit, Role: s.Seat.Role}
	people, err := r.Incumbents(ctx, post, calendar.DateOf(now).String())
	return slices.ContainsFunc(people, func(p procedure.Person) bool { return p.User == by.User }), err
}

// DescribeOwnStep tells a filer for whom IsOwnStep is true what her filing means for the stage.
func DescribeOwnStep(s procedure.Stage) (found procedure.Findings) {
	found.Fine("form.own_step", "", "您兼任%s，提交即记为您在「%s」环节表示同意，不再另行办理。",
		s.Seat.Role.Title(), s.Title)
	return found
}
