package elections

import (
	"context"
	"errors"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
)

// termStore holds the terms of committees, and which streets were reminded of them.
type termStore interface {
	Terms(ctx context.Context) ([]elections.Term, error)
	RemindTerms(ctx context.Context, today calendar.Date, list []notify.Message) error
}

// remindTerms queues one message for each street, which lists its communities whose committees' terms end soon
// (届满提醒). The reminder is recorded with the message, so a repeated run sends nothing.
func remindTerms(ctx context.Context, s termStore, now time.Time) error {
	terms, unread := s.Terms(ctx)
	if err := each.IgnoreBadItems(unread); err != nil {
		return err
	}

	today := calendar.DateOf(now)
	elections.SortByEnd(terms)
	var list []notify.Message
	of := map[string]int{} // street: its message
	for _, t := range terms {
		if !t.NeedsReminder(t.Rules, today) {
			continue
		}

		n, begun := of[t.Street]
		if !begun {
			n = len(list)
			of[t.Street] = n
			list = append(list, notify.Message{
				Source:    "term." + t.Community + "." + today.String(),
				Kind:      notify.TermEnds,
				At:        now,
				Procedure: t.Kind,
				To:        procedure.Holder{Unit: t.Street, Role: procedure.StreetOffice},
			})
		}

		list[n].Ending = append(list[n].Ending, notify.Ending{
			Community: t.Community,
			Name:      t.Name,
			Day:       t.Ends.String(),
		})
	}

	if len(list) == 0 {
		return unread
	}
	return errors.Join(unread, s.RemindTerms(ctx, today, list))
}
