package purchase

import (
	"cmp"
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/purchases/planning"
)

// This file computes the expected timetable that a user sees when filing a new purchase: first the internal reviews,
// and then the steps from the public notice on.

// scheduleReviews schedules the stages before the notice, each taking its full period. It also returns the first day on
// which the notice can then be published.
func (i intake) scheduleReviews(
	ctx context.Context, f Form, c Context, who procedure.Filer, at time.Time,
) ([]schedule.PlanStep, calendar.Date, error) {
	t := schedule.Timetable{
		Seats:       i,
		Calendar:    c.Calendar,
		Who:         who,
		Figures:     c.Pack.Values(),
		Sources:     c.Pack.Local,
		Communities: f.Communities,
		Differences: versions.Of(f.Version),
	}

	beforeIntent := Review.Name
	if f.Has(IntentByTask) {
		beforeIntent = Counsel.Name
	}

	stages := append([]procedure.Stage{Voices, Need, Funding}, ReviewStages(f)...)
	if f.beganOnPaper() {
		stages = stages[1:]
	}

	var start calendar.Date
	for _, s := range stages {
		at = t.Stage(ctx, s, at)
		if s.Name == beforeIntent && UnderProcurementLaw(f.Channel) && !f.Urgent {
			start = cmp.Or(f.IntentOn, calendar.DateOf(at)).AddDays(int(c.Pack.Figures["intent"].Value))
		}
	}

	return t.Plan, calendar.Later(start, calendar.DateOf(at)), t.Err
}

// forecastStart returns the working day on which a notice that is planned for a day goes out, if every review
// takes its full period.
func (c Context) forecastStart(planned calendar.Date) calendar.Date {
	day, _ := c.Calendar.AddWorkdays(calendar.Later(planned, c.ReviewedStart).AddDays(-1), 1)
	return day
}

// forecast returns the days from the notice on that a filing is shown. It is empty while the form lacks the
// method or the day, and for a tender that is finished.
func (c Context) forecast(f Form) (schedule.DayPlan, error) {
	if !planning.IsPlannable(f.Start) || f.Channel.Label() == "" || f.isFinished() {
		return schedule.DayPlan{}, nil
	}
	return planning.MakePlan(c.Calendar, planning.Draft{
		Channel: f.Channel,
		Start:   c.forecastStart(f.Start),
		Today:   c.Today,
	}, c.Pack)
}

// scheduleTender returns the steps of the forecast. The main ones are the notice, the opening and the signing.
func scheduleTender(f Form, c Context) (steps []schedule.PlanStep, err error) {
	plan, err := c.forecast(f)
	for _, s := range plan.Steps {
		if s.Key == Intent {
			continue
		}
		isMain := s.Key == Start || s.Key == Open || s.Key == Signed
		steps = append(steps, schedule.PlanStep{
			Title:       s.Title,
			DueDay:      s.Day.String(),
			On:          true,
			Main:        isMain,
			Provisional: s.Provisional,
			Basis:       s.Basis,
		})
	}
	return steps, err
}

// forecastSigning returns the day of the signing in the forecast beside a new filing, and otherwise the zero day.
func (ch *checker) forecastSigning() calendar.Date {
	if ch.ReviewedStart.IsZero() || ch.form.Origin != nil { // a lot or a renewal does not pass those reviews
		return calendar.Date{}
	}
	plan, _ := ch.forecast(ch.form) // scheduleTender reports the error
	signing, _ := plan.Step(Signed)
	return signing.Day
}
