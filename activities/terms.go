package activities

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/procedure"
)

// Terms stores when the terms of committees end and which reminders were sent.
type Terms interface {
	Terms(ctx context.Context) ([]procedure.Term, error)
	TermRules() (procedure.TermRules, error)
	RemindTerms(ctx context.Context, today calendar.Date, list []notify.Message) error
}

// RemindTerms sends each street one message that lists its communities that must elect soon (届满提醒). The reminder is marked as sent
// together with the message, so a retry sends nothing.
func (r *Housekeeping) RemindTerms(ctx context.Context) error {
	rules, err := r.Terms.TermRules()
	if err != nil {
		return err
	}
	terms, err := r.Terms.Terms(ctx)
	if err != nil {
		return err
	}
	now := r.Clock().Case(r.Now())
	today := calendar.DateOf(now)
	procedure.ByEnd(terms)
	var list []notify.Message
	of := map[string]int{} // street: its message
	for _, t := range terms {
		if !t.Due(rules, today) {
			continue
		}
		n, begun := of[t.Street]
		if !begun {
			n = len(list)
			of[t.Street] = n
			list = append(list, notify.Message{
				Source: "term." + t.Community + "." + today.String(), Kind: notify.TermEnds, At: now, Procedure: t.Kind,
				To: procedure.Holder{Unit: t.Street, Role: procedure.StreetOffice},
			})
		}
		list[n].Ending = append(list[n].Ending, notify.Ending{Community: t.Community, Name: t.Name, Day: t.Ends.String()})
	}
	if len(list) == 0 {
		return nil
	}
	return r.Terms.RemindTerms(ctx, today, list)
}
