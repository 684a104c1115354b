package convention

import (
	"context"
	"encoding/json"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// checkHeld compares the day of the meeting with the day on which it was last called.
func (i intake) checkHeld(ctx context.Context, number string, held calendar.Date) ([]procedure.Finding, error) {
	events, err := i.Events(ctx, number, 0, 0)
	if err != nil {
		return nil, err
	}
	return heldAfterNotice(held, events)
}

// heldAfterNotice refuses a meeting before its notice. One within the notice period is lawful in special circumstances (art. 26).
func heldAfterNotice(held calendar.Date, events []procedure.Event) ([]procedure.Finding, error) {
	var called calendar.Date
	var notice procedure.Posted
	for _, e := range events {
		if e.Type != procedure.NoticePosted || !e.Actor.System() { // an operator only displays it again
			continue
		}
		var n procedure.Posted
		if err := json.Unmarshal(e.Data, &n); err != nil {
			return nil, fmt.Errorf("notice %d of %s: %w", e.Seq, e.Case, err)
		}
		if n.What == PaperMeeting {
			called, notice = calendar.DateOf(e.At), n
		}
	}
	const law = "城市居民委员会组织法（2025年修订）第二十六条"
	switch {
	case held.IsZero() || called.IsZero():
	case held.Before(called):
		return []procedure.Finding{{Level: procedure.Block, Code: "convention.held", Field: "held",
			Message: fmt.Sprintf("会议通知是%s发出的，会议不能在这以前召开（%s）：请核对日期；确实是以前开的，请按通知重新开会", called.Long(), law)}}, nil
	case notice.Least != nil && held.Before(called.AddDays(notice.Least.N)):
		return []procedure.Finding{{Level: procedure.Warn, Code: "convention.short_notice", Field: "held",
			Message: fmt.Sprintf("会议通知是%s发出的，到开会不足 %d 日，只有特殊情况才可以（%s）：请核对日期", called.Long(), notice.Least.N, law)}}, nil
	}
	return nil, nil
}
