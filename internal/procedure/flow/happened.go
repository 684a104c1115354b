package flow

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/flow/solver"
)

// This file handles date fields that record a past event, and so must not lie in the future.

// Happened bounds the day of something that has taken place.
type Happened string

// The bounds of such a day.
const (
	ByToday     Happened = "by_today"     // a day in the application, up to the day of filing, also in a correction
	DuringStage Happened = "during_stage" // a day between the opening of its stage and today
)

// Title returns a Chinese phrase for the range of days that h allows, or "" if h is unknown.
func (h Happened) Title() string {
	return map[Happened]string{ByToday: "不晚于填写当天", DuringStage: "本环节开始之日至填写当天"}[h]
}

// checkPastDate adds a finding if day breaks f.Happened: it is after today, after a filing that asks for f, or
// before f's stage.
func (r *FormReader) checkPastDate(f Field, day calendar.Date) {
	filed, opened := r.Values.Get(FiledOn).Number(), calendar.DateOf(r.who.Opened)
	switch {
	case f.Happened == "":
	case day.After(r.today):
		r.addError("form.future", f, "「%s」须为已发生的日期，不得晚于今天 %s", f.Title, r.today.Long())
	case f.At == "" && filed != NoNumber && solver.DayNumber(day) > filed:
		// not in a row: a correction may add one about something later
		r.addError("form.future", f, "「%s」不得晚于发起当天 %s", f.Title, solver.DayOf(filed).Long())
	case f.Happened == DuringStage && !r.who.Opened.IsZero() && day.Before(opened):
		r.addError("form.early", f, "「%s」不得早于 %s，即办件到达%s环节的日期",
			f.Title, opened.Long(), r.Definition.DisplayName(f.At))
	}
}

// HappenedOn returns a copy of a rehearsal's form in which the Field.Happened dates of stage are today, those of other
// stages come from the earlier form before, and dependent dates are recomputed. If that would change a condition's
// result, it returns form unchanged.
func (d *Definition) HappenedOn(today calendar.Date, stage string, form, before Values) Values {
	moved := slices.Clone(form)
	for _, f := range d.Form {
		i := slices.IndexFunc(moved, func(v Value) bool { return v.Name == f.Name })
		switch {
		case i < 0:
		case f.Happened != "" && f.At == stage:
			moved[i] = f.ValueOfNumber(solver.DayNumber(today))
		case f.Happened != "" && before.Get(f.Name).Is != "":
			moved[i] = before.Get(f.Name)
		case f.Op() == OpAfter && moved.Get(f.Computed.Of[0]).Number() != NoNumber:
			moved[i] = f.ValueOfNumber(
				solver.DayNumber(f.Computed.Period.ToGap().AddTo(solver.DayOf(moved.Get(f.Computed.Of[0]).Number()))),
			)
		}
	}

	if slices.ContainsFunc(FlattenTests(d.AllTests()), func(t Test) bool {
		return moved.MeetsIgnoringNot(t) != form.MeetsIgnoringNot(t)
	}) {
		return form
	}

	return moved
}

// recordsOutsideAct reports whether an answer to the stage of l records work that was done, or the outcome of a
// meeting. A stage is taken for a meeting if it asks for a past day, or if it can refuse and otherwise only reports
// that it was held.
func (d *Definition) recordsOutsideAct(l Line, a Answer) bool {
	isWork := func(a Answer) bool {
		return a.Means == MeansDone || (a.Means == "" && a.Told && !a.Agrees() && !a.ReadsAsRefusal())
	}
	isMeeting := slices.ContainsFunc(d.Form, func(f Field) bool { return f.At == l.Name && f.Happened != "" }) ||
		(a.Means == MeansRefusal && isWork(l.Ask.Answers[0]))
	return (isWork(a) || isMeeting) && !l.Ask.Corrects && !a.Aside && !a.SkipsForm
}
