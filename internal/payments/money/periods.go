package money

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file finds the day on which each period of a periodic payment falls due.

// FindFirstDay returns the day from which the periods of a stage count. isKnown is false unless the rounds of the stage
// are the numbers of these periods, as they are not after the case has begun the periods anew.
func FindFirstDay(p procedure.Procedure, events []procedure.Event, stage string) (first calendar.Date, isKnown bool) {
	periods, repeats := p.PeriodRuns[stage]
	if !repeats {
		return first, false
	}

	from, next := formAfter(events).text(periods.From), 1
	for _, e := range events {
		round, isTask := roundOpenedBy(e, stage)
		var wait procedure.Waiting
		if e.Type == procedure.WaitOpened {
			wait = procedure.PayloadOf[procedure.Waiting](e)
		}
		if !isTask && wait.What != periods.Wait {
			continue
		}

		if first.IsZero() {
			first = periods.FirstDay(from, calendar.DateOf(e.At))
		}
		if isTask {
			next = max(next, round+1)
		} else if wait.Until == nil || !wait.Until.Equal(periods.LastDay(first, next).End()) {
			return first, false
		}
	}
	return first, !first.IsZero()
}

func roundOpenedBy(e procedure.Event, stage string) (round int, isOfStage bool) {
	if e.Type != procedure.TaskOpened {
		return 0, false
	}
	opened := procedure.PayloadOf[struct {
		Stage string
		Round int
	}](e)
	return opened.Round, opened.Stage == stage
}

// Period is a round of a stage that pays by period. The zero value stands for any other payment.
type Period struct {
	Due time.Time // its end or, if that is not known, the opening of its task

	proc   *procedure.Procedure
	amount string
	day    calendar.Date // of Due if that is its end, and otherwise zero
}

// FindPeriod returns the period of a stage's round. answered is the index of the round's answer, or the number of
// events if it has none.
func FindPeriod(
	p procedure.Procedure, events []procedure.Event, answered int, stage procedure.Stage, round int,
) Period {
	if stage.Pays == nil || !stage.Pays.IsByPeriod || slices.ContainsFunc(events[answered:], beginsPeriodAmounts) {
		return Period{}
	}

	period := Period{proc: &p, amount: stage.Pays.Amount}
	if first, isKnown := FindFirstDay(p, events[:answered], stage.Name); isKnown {
		period.Due = p.PeriodRuns[stage.Name].LastDay(first, round).End()
		period.day = calendar.DateOf(period.Due)
		return period
	}

	for _, e := range events[:answered] {
		if opened, isOfStage := roundOpenedBy(e, stage.Name); isOfStage && opened == round {
			period.Due = e.At
			return period
		}
	}
	return Period{}
}

func beginsPeriodAmounts(e procedure.Event) bool {
	return e.Type == procedure.CaseMigrated && procedure.PayloadOf[procedure.Migrated](e).BeginsPeriodAmounts
}

// hasFallenDueBy reports whether the period was due when an answer was given. Its end is the first moment of its due
// day, but the answer that opens its task precedes it.
func (period Period) hasFallenDueBy(answered time.Time) bool {
	return answered.After(period.Due) || (!period.day.IsZero() && answered.Equal(period.Due))
}

// precedes reports whether the period has ended before the first day of a standard, which then does not apply to it.
func (period Period) precedes(from calendar.Date) bool {
	return !period.day.IsZero() && period.day.Before(from)
}
