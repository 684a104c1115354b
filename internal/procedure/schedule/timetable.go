package schedule

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// PlanStep is who will act, and until when, should the application be filed now.
type PlanStep struct {
	Stage  string   `json:"stage"`
	Title  string   `json:"title"`
	Who    []string `json:"who"`
	From   string   `json:"from,omitempty" doc:"the step's first day, as YYYY-MM-DD"`
	DueDay string   `json:"due_day,omitempty" doc:"the step's last day, as YYYY-MM-DD"`
	On     bool     `json:"on,omitempty" doc:"whether due_day is the day for which the step is planned, and not a last day"`
	Main   bool     `json:"main,omitempty" doc:"a long plan marks its main days, and a page may fold the others"`
	// Provisional is true while the days off of a year that it depends on are not published (暂定).
	Provisional bool            `json:"provisional,omitempty"`
	Basis       procedure.Basis `json:"basis"`
}

// Timetable computes who would act and by when, if everybody used their full period.
type Timetable struct {
	Seats       procedure.Seats
	Calendar    *calendar.Calendar
	Who         procedure.Filer
	Figures     map[string]int64
	Sources     rules.Sources
	Communities []string
	Differences procedure.Differences // those of the filing's version of the steps
	Plan        []PlanStep
	Err         error // the first error; once it is set, no further step is planned
}

// Stage appends to t.Plan a stage that begins at from, with its holders and last day. It returns when the next step
// begins: 09:00 on that last day, or from if the stage has no period. An error is stored in t.Err, after which
// nothing is appended. A stage that the filing's version lacks is left out.
func (t *Timetable) Stage(ctx context.Context, s procedure.Stage, from time.Time) time.Time {
	if t.Differences.Lacks(s) {
		return from
	}

	step := PlanStep{
		Stage: s.Name,
		Title: s.Title,
		From:  calendar.DateOf(from).String(),
		Basis: s.Under(t.Sources).Basis,
	}

	end := from
	if s.Within != nil {
		d := t.deadline(*s.Within, from)
		step.DueDay, end = d.Day.String(), d.Day.Start().Add(9*time.Hour)
		// what it begins with may be provisional itself
		step.Provisional = d.Provisional || !t.Calendar.Loaded(calendar.DateOf(from).Year)
	}

	if t.Err != nil {
		return from
	}

	holders, err := t.Seats.Holders(ctx, procedure.HolderQuery{
		District:      t.Who.District,
		InitiatorUnit: t.Who.Actor.Unit,
		Communities:   t.Communities,
		Seat:          s.Seat,
		Day:           calendar.DateOf(from).String(),
	})
	if err != nil {
		t.Err = err
		return from
	}

	step.Who = slicex.Map(holders, func(h procedure.Holder) string { return h.UnitName })
	t.Plan = append(t.Plan, step)
	return end
}

// Period appends to t.Plan a period without a task, such as a display, and returns its end. by is the text
// shown as the step's Who.
func (t *Timetable) Period(title, by string, span procedure.Span, basis procedure.Basis, from time.Time) time.Time {
	d := t.deadline(span, from)
	if t.Err != nil {
		return from
	}
	t.Plan = append(t.Plan, PlanStep{
		Title:  title,
		Who:    []string{by},
		From:   calendar.DateOf(from).String(),
		DueDay: d.Day.String(),
		Basis:  basis.Under(t.Sources, &span),
	})
	return d.Due
}

// deadline returns the end of a span that begins at from. It sets t.Err if that cannot be computed.
func (t *Timetable) deadline(span procedure.Span, from time.Time) (d calendar.Deadline) {
	if t.Err != nil {
		return d
	}
	period, err := span.Period(t.Figures)
	if err != nil {
		t.Err = err
		return d
	}
	d, t.Err = t.Calendar.Deadline(from, calendar.Within(period), nil)
	return d
}
