package purchases

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/features/purchases/api"
	"gongzhi/internal/features/purchases/contracts"
	"gongzhi/internal/notify"
	"gongzhi/procedure"
)

// contractLister lists all contracts.
type contractLister interface {
	Contracts(ctx context.Context) ([]contracts.Summary, error)
}

// remindContracts tells the buying street what is soon due: a payment, the return of a deposit, a milestone. A message's source names
// the contract and the day, so the outbox drops repeats.
func remindContracts(ctx context.Context, s contractLister, outbox api.Outbox, now time.Time) error {
	limits, err := contracts.LoadLimits()
	if err != nil {
		return err
	}
	all, err := s.Contracts(ctx)
	if err != nil {
		return err
	}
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
	return outbox.Tell(ctx, list)
}
