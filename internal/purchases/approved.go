package purchases

import (
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// ApprovedTerms are the terms of a contract that somebody other than its clerk has agreed to before the signing. Money
// is in fen.
type ApprovedTerms struct {
	From, Until calendar.Date
	Advance     int64 // the most that is paid before any acceptance
	Bond        int64 // the least performance bond
	// Interim is the most that a grant pays before its project ends, with the advance. It is 0 for a purchase.
	Interim int64
	// Signed is set for a contract that is registered by hand, which may differ from the signing in its case.
	Signed SignedTimes
}

// SignedTimes are the times that the signing in a case has given a contract. A zero value sets no limit.
type SignedTimes struct {
	PayWithin                           int // days from an acceptance
	Until, LastDue, AdvanceDue, BondDue calendar.Date
}

// Money may run ahead of the service by half of its term, within these bounds, without a second person's consent. The
// platform sets them, so that work which merely ends a little early needs no further step.
const (
	leastDaysAhead = 7
	mostDaysAhead  = 30
)

// IsShortenedTo reports whether a term is shorter than the approved one, both in days and in months.
func (a ApprovedTerms) IsShortenedTo(from, until calendar.Date) bool {
	return until.Before(MovedEnd(a.From, a.Until, from)) && from.DaysUntil(until) < a.From.DaysUntil(a.Until)
}

// DescribeConsequence says in Chinese what follows from a departure from the approved terms in the version of a case.
func DescribeConsequence(v Versioned) string {
	if v.Has(UnreviewedDepartures) {
		return "相关付款将列为有疑点的付款"
	}
	return "须经街道负责人复核后方可支付"
}

// MovedEnd returns the last day of the term from first to last, if it begins on from instead and keeps its length.
func MovedEnd(first, last, from calendar.Date) calendar.Date {
	after := last.AddDays(1)
	months := (after.Year-first.Year)*12 + int(after.Month-first.Month)
	if first.AddMonths(months).After(after) {
		months--
	}
	return from.AddMonths(months).AddDays(first.AddMonths(months).DaysUntil(after) - 1)
}

// DayEarned returns the day by which a service that runs evenly from one day to another has earned fen of its price.
func DayEarned(from, until calendar.Date, fen, price int64) calendar.Date {
	if fen >= price {
		return until
	}
	return from.AddDays(int(int64(from.DaysUntil(until)) * fen / price))
}

// IsFarAhead reports whether a day is further before the one on which money is earned than a service with the term from
// one day until another allows.
func IsFarAhead(day, earned, from, until calendar.Date) bool {
	halfTerm := (from.DaysUntil(until) + 1) / 2
	return day.DaysUntil(earned) > min(max(halfTerm, leastDaysAhead), mostDaysAhead)
}

// ReadApprovedTerm returns terms with the first and last day that a case had before the stage signing could change
// them. It looks at the first signing since the case last entered one of the stages that set these days, so that a
// repeated signing is not compared with the one before it. events are as Hooks.ApprovedTerms gets them.
func ReadApprovedTerm(events []procedure.Event, signing string, setting ...string) (ApprovedTerms, error) {
	history, err := FoldHistory(events)
	if err != nil {
		return ApprovedTerms{}, err
	}

	set := 0
	for _, stage := range setting {
		set = max(set, LastEntry(history, stage))
	}
	signed := history.Last.Seq + 1
	for _, answer := range history.Answers {
		if answer.Stage == signing && answer.Index > set {
			signed = min(signed, answer.Seq)
		}
	}

	var term struct{ From, Until calendar.Date }
	err = json.Unmarshal(procedure.FormBefore(events, signed), &term)
	return ApprovedTerms{From: term.From, Until: calendar.Later(term.From, term.Until)}, err
}
