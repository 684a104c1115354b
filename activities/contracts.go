package activities

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/features/purchases/contracts"
	"gongzhi/internal/notify"
	"gongzhi/procedure"
)

// Contracts lists service contracts and queues notifications that no event causes.
type Contracts interface {
	Contracts(ctx context.Context) ([]contracts.Summary, error)
	Tell(ctx context.Context, list []notify.Message) error
}

// RemindContracts notifies the street that buys a service of what is soon due: a payment, the return of a deposit, a milestone. A message's source is
// its contract and day, so none is sent twice.
func (r *Housekeeping) RemindContracts(ctx context.Context) error {
	limits, err := contracts.LoadLimits()
	if err != nil {
		return err
	}
	all, err := r.Contracts.Contracts(ctx)
	if err != nil {
		return err
	}
	now := r.Clock().Case(r.Now())
	last := calendar.DateOf(now).AddDays(limits.Remind)
	var list []notify.Message
	for _, c := range all {
		for _, due := range []struct {
			key, what string
			day       calendar.Date
		}{{"pay", "付款", c.PayBy}, {"bond", "保证金退还", c.BondBy}, {"work", "服务和验收", c.WorkBy}} {
			if due.day.IsZero() || due.day.After(last) {
				continue
			}
			list = append(list, notify.Message{
				Source: "contract." + c.ID + "." + due.key + "." + due.day.String(), Kind: notify.Owing, At: now, Title: c.Title, TaskTitle: due.what,
				Day: due.day.String(), Contract: c.ID, To: procedure.Holder{Unit: c.Unit, Role: procedure.StreetOffice},
			})
		}
	}
	if len(list) == 0 {
		return nil
	}
	return r.Contracts.Tell(ctx, list)
}
