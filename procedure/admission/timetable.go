package admission

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// planTimetable returns the due days of an application filed now, up to the funding, if every stage
// uses its full period.
func (i intake) planTimetable(
	ctx context.Context, f Form, who procedure.Filer, c Context, now time.Time,
) ([]procedure.PlanStep, error) {
	chosen := slices.DeleteFunc(slices.Clone(f.Communities), func(code string) bool {
		return !slices.Contains(c.Communities, code)
	})
	t := procedure.Timetable{
		Seats:       i,
		Calendar:    c.Calendar,
		Who:         who,
		Figures:     c.Figures,
		Sources:     c.Sources,
		Communities: chosen,
	}
	lapse, _ := c.Calendar.AddWorkdays(c.Today, int(c.Figures[Regularisation]))
	plan := func(s procedure.Stage, from time.Time) time.Time {
		end := t.Stage(ctx, s, from)
		if t.Err != nil || !f.Urgent || !calendar.DateOf(end).After(lapse) {
			return end
		}
		step := &t.Plan[len(t.Plan)-1]
		step.DueDay = lapse.String()
		step.Basis = Emergency.Under(c.Sources, procedure.Workdays(Regularisation))
		return lapse.Start()
	}
	review := JointReview
	if f.Has(ReviewAwaitsEverybody) {
		awaitEverybody(&review)
	}
	accepted := plan(FormalReview, now)
	plan(StreetHearing, accepted)
	heard := plan(CommunityHearing, accepted)
	reviewAt := len(t.Plan)
	plan(review, accepted)
	decided := plan(Decision, accepted)
	published := plan(Publication, decided)
	plan(Funding, published)
	if t.Err != nil {
		return t.Plan, t.Err
	}
	if !f.Has(ReviewAwaitsEverybody) {
		day, provisional := c.Calendar.AddWorkdays(calendar.DateOf(decided), -int(c.Figures[MeetingPeriod]))
		least, _ := c.Calendar.AddWorkdays(calendar.DateOf(heard), 1)
		day = calendar.Later(day, least)
		if f.Urgent && day.After(lapse) {
			day = lapse
		}
		t.Plan[reviewAt].DueDay, t.Plan[reviewAt].Provisional = day.String(), provisional
	}
	if !f.Start.IsZero() {
		day, provisional := f.Start, false // named by the applicant
		if f.Urgent && !day.After(calendar.DateOf(published)) {
			day, provisional = c.Calendar.AddWorkdays(calendar.DateOf(published), int(c.Figures[PublicationPeriod]))
		}
		funding := &t.Plan[len(t.Plan)-1]
		funding.DueDay, funding.Provisional = day.String(), provisional
	}
	return t.Plan, nil
}
