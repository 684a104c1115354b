package money

import (
	"cmp"
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// This file finds the payments that were made after the day on which a benefit has ended: see procedure.Payout.Until.

// followEnd notes the field in which an answer states the day of the benefit's end. If the last answer is that of a
// periodic stage, then the benefit has gone on after that statement, and the day does not count.
func (t *Trail) followEnd(answer Approval, stage procedure.Stage) {
	t.endsPeriodically = t.isPeriodic(stage.Name)
	for _, field := range stage.Asks {
		isUntil := func(s procedure.Stage) bool { return s.Pays != nil && slices.Contains(s.Pays.Until, field) }
		if answer.CarriedForm() != nil && slices.ContainsFunc(t.proc.Stages, isUntil) {
			t.endField = field
		}
	}
}

// FindPaidAfterEnd returns the tasks of a completed case whose payment is later than the day of the benefit's end, and
// the field that has this day.
func (t *Trail) FindPaidAfterEnd() (tasks []string, field string) {
	end, err := calendar.ParseDate(t.form.text(t.endField))
	if err != nil || t.endsPeriodically {
		return nil, ""
	}

	return slicex.Filter(slices.Sorted(maps.Keys(t.transfers)), func(task string) bool {
		paid := t.transfers[task]
		stage, _ := t.proc.Stage(paid.stage)
		until := cmp.Or(stage.Pays, &procedure.Payout{}).Until
		return paid.returnedAt == 0 && paid.day.After(end) && slices.Contains(until, t.endField)
	}), t.endField
}
