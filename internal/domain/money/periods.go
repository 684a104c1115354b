package money

import (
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

// findDueDay returns the day after the period of a stage's round or, if that is not known, the day on which the round
// has opened.
func findDueDay(p procedure.Procedure, events []procedure.Event, stage string, round int) (_ calendar.Date, isDue bool) {
	if first, isKnown := FindFirstDay(p, events, stage); isKnown {
		return p.PeriodRuns[stage].LastDay(first, round).AddDays(1), true
	}

	for _, e := range events {
		if opened, isOfStage := roundOpenedBy(e, stage); isOfStage && opened == round {
			return calendar.DateOf(e.At), true
		}
	}
	return calendar.Date{}, false
}

// BeforeAdjustment returns the events that decide the amount of a stage's round: those before the first answer that has
// changed the amount after the round fell due. An answer that makes up for a returned one counts with that.
func BeforeAdjustment(
	p procedure.Procedure, events []procedure.Event, stage procedure.Stage, round int,
) (_ []procedure.Event, isAdjusted bool) {
	if stage.Pays == nil || !stage.Pays.IsByPeriod {
		return events, false
	}
	due, isDue := findDueDay(p, events, stage.Name, round)
	if !isDue {
		return events, false
	}

	field, isReturned := stage.Pays.Amount, false
	for i, e := range events {
		if e.Type != procedure.TaskAnswered {
			continue
		}

		answer := Approval{Event: e, Answered: payloadOf[procedure.Answered](e)}
		changes := e.CarriedForm() != nil && formAfter(events[:i+1]).fen(field) != formAfter(events[:i]).fen(field)
		if changes && !isReturned && calendar.DateOf(answer.moment().At).After(due) {
			return events[:i], true
		}

		answered, _ := p.Stage(answer.Stage)
		option, _ := answered.Option(answer.Answer)
		isRedone := changes || (option.IsConsent() && answered.IsReviewOf(field))
		isReturned = option.Returns || (isReturned && !isRedone)
	}
	return events, false
}

// OfRound returns the payment of one round of its stage. If the amount has been adjusted since that fell due, it has
// the earlier amount with its approvals, and today's recipient.
func (p Payment) OfRound(round int) Payment {
	if before, isAdjusted := BeforeAdjustment(p.proc, p.events, p.stage, round); isAdjusted {
		p.Trail = readFocused(p.proc, before, p.focus, p.onlyShown)
		p.paying = p.instalmentsAt(p.stage, "")
	}
	return p
}
