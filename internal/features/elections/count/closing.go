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

// CheckPollsClosed returns a refusal before b.ClosesAt; it passes if that time is unknown or everybody has voted. The boxes are
// opened together after the polls close (四川 art. 29), so no sheet and no result exists earlier.
func (b Ballot) CheckPollsClosed(now time.Time) error {
	closes := b.ClosesAt()
	if !now.Before(closes) || b.ClosedEarly != nil {
		return nil
	}
	return procedure.Errorf(procedure.Conflict, CodePolling, "投票到%s结束。结束以后各票箱集中当众开箱，才能录入计票单。", closes.In(calendar.Zone).Format("1月2日 15:04 "))
}

// EarlyClose records that everybody has voted before the announced hour.
type EarlyClose struct {
	By   string    `json:"by"`
	Name string    `json:"name"`
	At   time.Time `json:"at"`
}

// CloseEarly records that everybody has voted. issued is how many ballot papers the stations report, and came how many handouts are on
// record; 0: none is. It refuses unless they are all voters. It does nothing once the polls are closed.
func (b *Ballot) CloseEarly(c EarlyClose, issued, came int64) error {
	switch voters := b.Election.Voters; {
	case b.CheckPollsClosed(c.At) == nil:
		return nil
	case issued != voters:
		return procedure.Errorf(procedure.Conflict, CodePolling, "名单上有 %d 人，发出选票 %d 张。每个人都投过票，才能提前结束。", voters, issued)
	case came > 0 && came != voters:
		return procedure.Errorf(procedure.Conflict, CodePolling, "名单上有 %d 人，登记领票的只有 %d 人。请先补登，每个人都投过票才能提前结束。", voters, came)
	}
	b.ClosedEarly = &c
	return nil
}

// CheckEarlyClose returns a refusal before b.ClosesAt if the agreed sheets show that not everybody has voted.
func (b Ballot) CheckEarlyClose(sheets []Sheet, now time.Time) error {
	issued, _, _ := Held{Ballot: b, Sheets: sheets}.Turnout()
	if b.ClosedEarly == nil || !now.Before(b.ClosesAt()) || issued >= b.Election.Voters {
		return nil
	}
	return procedure.Errorf(procedure.Conflict, CodePolling, "计票单上发出选票 %d 张，名单上有 %d 人：还有人没有投票，不能提前结束。请报告街道，由它决定是否重新投票。",
		issued, b.Election.Voters)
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
