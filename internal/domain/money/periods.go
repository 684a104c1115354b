package money

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// A periodic payment has one open task at a time, so several periods may be unpaid when its amount is adjusted. This
// file finds the day on which each period falls due, and the amount that it has.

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
			wait = payloadOf[procedure.Waiting](e)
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
	opened := payloadOf[struct {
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
	return e.Type == procedure.CaseMigrated && payloadOf[procedure.Migrated](e).BeginsPeriodAmounts
}

// BeforeAdjustment returns those of some events that decide the period's amount: the ones before the first answer that
// has changed the amount after the period fell due. An answer that replaces a returned one has the time of that.
func (period Period) BeforeAdjustment(events []procedure.Event) (_ []procedure.Event, isAdjusted bool) {
	if period.proc == nil {
		return events, false
	}

	var entered time.Time
	isReturned := false
	for i, e := range events {
		if e.Type != procedure.TaskAnswered {
			continue
		}
		answer := Approval{Event: e, Answered: payloadOf[procedure.Answered](e)}
		stage, _ := period.proc.Stage(answer.Stage)
		option, _ := stage.Option(answer.Answer)

		if period.isDecidedAt(stage) {
			if !isReturned {
				entered = answer.moment().At
			}
			isReturned = false
			changes := formAfter(events[:i+1]).fen(period.amount) != formAfter(events[:i]).fen(period.amount)
			if changes && entered.After(period.Due) {
				return events[:i], true
			}
		}
		if stage.IsReviewOf(period.amount) && (option.Returns || option.IsConsent()) {
			isReturned = option.Returns
		}
	}
	return events, false
}

// isDecidedAt reports whether a stage enters the period's amount, or a field from which that is computed.
func (period Period) isDecidedAt(stage procedure.Stage) bool {
	return slices.ContainsFunc(slices.Concat(stage.Asks, stage.Writes), func(field string) bool {
		isSource := slices.Contains(period.proc.AmountSources[period.amount], field)
		return field == period.amount || isSource || field == procedure.Application
	})
}

// OfRound returns the payment of one round of its stage. If the amount has been adjusted since that fell due, it has
// the earlier amount with its approvals, and today's recipient.
func (p Payment) OfRound(round int) Payment {
	period := FindPeriod(p.proc, p.events, len(p.events), p.stage, round)
	if before, isAdjusted := period.BeforeAdjustment(p.events); isAdjusted {
		p.today, p.Trail = p.Trail, readFocused(p.proc, before, p.focus, p.onlyShown)
		p.paying = p.instalmentsAt(p.stage, "")
	}
	return p
}

// withAllEvents undoes OfRound, for the checks of who is paid.
func (p Payment) withAllEvents() Payment {
	p.Trail = cmp.Or(p.today, p.Trail)
	return p
}
