package money

import (
	"cmp"
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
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

// End compares the payments that stand with the day on which their benefit has ended.
type End struct {
	Field      string   // that has the day
	PaidAfter  []string // the tasks whose payment is later
	PaidInTime []string // the others
}

// CompareWithEnd returns the end of a completed case's benefit. It is zero if the day is not known.
func (t *Trail) CompareWithEnd() (end End) {
	day, err := calendar.ParseDate(t.form.text(t.endField))
	if err != nil || t.endsPeriodically {
		return end
	}

	end.Field = t.endField
	for _, task := range slices.Sorted(maps.Keys(t.transfers)) {
		paid := t.transfers[task]
		stage, _ := t.proc.Stage(paid.stage)
		until := cmp.Or(stage.Pays, &procedure.Payout{}).Until

		switch {
		case paid.returnedAt != 0 || !slices.Contains(until, t.endField):
		case paid.day.After(day):
			end.PaidAfter = append(end.PaidAfter, task)
		default:
			end.PaidInTime = append(end.PaidInTime, task)
		}
	}
	return end
}
