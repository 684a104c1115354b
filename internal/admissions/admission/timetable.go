package admission

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
)

// planTimetable returns the expected due days of an application for admission that is filed now. It covers the stages
// up to the funding, and assumes that each uses its full period.
func (i intake) planTimetable(
	ctx context.Context, f Form, who procedure.Filer, context Context, now time.Time,
) ([]schedule.PlanStep, error) {
	chosen := slices.DeleteFunc(slices.Clone(f.Communities), func(code string) bool {
		return !slices.Contains(context.Communities, code)
	})

	timetable := schedule.Timetable{
		Seats:       i,
		Calendar:    context.Calendar,
		Who:         who,
		Figures:     context.Figures,
		Sources:     context.Sources,
		Communities: chosen,
		Differences: versions.Of(f.Version),
	}

	lapse, _ := context.Calendar.AddWorkdays(context.Today, int(context.Figures[Regularisation]))
	plan := func(s procedure.Stage, from time.Time) time.Time {
		end := timetable.Stage(ctx, s, from)
		if timetable.Err != nil || !f.Urgent || !calendar.DateOf(end).After(lapse) {
			return end
		}
		step := &timetable.Plan[len(timetable.Plan)-1]
		step.DueDay = lapse.String()
		step.Basis = Emergency.Under(context.Sources, procedure.Workdays(Regularisation))
		return lapse.Start()
	}

	review := JointReview
	if f.Has(ReviewAwaitsEverybody) {
		awaitEverybody(&review)
	}
	accepted := plan(FormalReview, now)
	plan(StreetHearing, accepted)
	heard := plan(CommunityHearing, accepted)
	reviewAt := len(timetable.Plan)
	plan(review, accepted)
	decided := plan(Decision, accepted)
	published := plan(Publication, decided)
	isPaid := !f.Facts("").SkipsPayment()
	if isPaid {
		plan(Funding, published)
	}
	if timetable.Err != nil {
		return timetable.Plan, timetable.Err
	}

	if !f.Has(ReviewAwaitsEverybody) {
		day, provisional := context.Calendar.AddWorkdays(calendar.DateOf(decided), -int(context.Figures[MeetingPeriod]))
		least, _ := context.Calendar.AddWorkdays(calendar.DateOf(heard), 1)
		day = calendar.Later(day, least)
		if f.Urgent && day.After(lapse) {
			day = lapse
		}
		timetable.Plan[reviewAt].DueDay, timetable.Plan[reviewAt].Provisional = day.String(), provisional
	}

	if isPaid && !f.Start.IsZero() {
		day, provisional := f.Start, false // named by the applicant
		canPayLater := f.Urgent || !f.Has(StrictDates)
		if canPayLater && !day.After(calendar.DateOf(published)) {
			day, provisional = context.Calendar.AddWorkdays(calendar.DateOf(published),
				int(context.Figures[PublicationPeriod]))
		}
		funding := &timetable.Plan[len(timetable.Plan)-1]
		funding.DueDay, funding.Provisional = day.String(), provisional
	}

	return timetable.Plan, nil
}
