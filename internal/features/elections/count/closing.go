package count

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
)

// CodePolling refuses a count sheet before the polls close.
const CodePolling = "count.polling"

// CheckPollsClosed returns a refusal before b.ClosesAt; it passes if that time is unknown. The boxes are opened together after the
// polls close (四川 art. 29), so no sheet and no result exists earlier.
func (b Ballot) CheckPollsClosed(now time.Time) error {
	closes := b.ClosesAt()
	if !now.Before(closes) {
		return nil
	}
	return procedure.Errorf(procedure.Conflict, CodePolling, "投票到%s结束。结束以后各票箱集中当众开箱，才能录入计票单。", closes.In(calendar.Zone).Format("1月2日 15:04 "))
}

// ClosesAt returns when the last station closes on the ballot's day, including later hours that a decision gave it; zero if unknown.
// It ignores void boxes and stations that vote on another day, because the other boxes are opened on the ballot's day.
func (b Ballot) ClosesAt() time.Time {
	last := b.Closes
	for _, s := range b.Stations {
		box := b.Box(s.Name)
		if closes, known := electing.ClosingTime(box.Hours, box.Day); known && box.Day == b.Day && box.State != electing.BoxVoid && closes.After(last) {
			last = closes
		}
	}
	return last
}

// closingTime returns when the polls of a case close on a day. It is zero where the published hours cannot be read.
func (c *Activities) closingTime(ctx context.Context, number string, day calendar.Date) (time.Time, error) {
	hooks, form, err := c.loadCase(ctx, number)
	if err != nil || hooks.Hours == nil {
		return time.Time{}, err
	}
	hours, err := hooks.Hours(form)
	closes, _ := electing.ClosingTime(hours, day)
	return closes, err
}
