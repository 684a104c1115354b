package convention

import (
	"context"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// checkMeetingDay loads the case's last meeting notice, and checks the day of the meeting against it.
func (i intake) checkMeetingDay(ctx context.Context, number string, held calendar.Date) ([]procedure.Finding, error) {
	s, err := procedure.ReadState(ctx, i, number, Fold)
	return checkNoticePeriod(held, s), err
}

// checkNoticePeriod blocks a meeting dated before its notice. It only warns of a meeting within the notice period,
// which is lawful in special circumstances (art. 26).
func checkNoticePeriod(held calendar.Date, s State) []procedure.Finding {
	const law = "城市居民委员会组织法（2025年修订）第二十六条"
	switch {
	case held.IsZero() || s.Called.IsZero():
	case held.Before(s.Called):
		return []procedure.Finding{{
			Level: procedure.Block,
			Code:  "convention.held",
			Field: "held",
			Message: fmt.Sprintf(
				"会议通知是%s发出的，会议不能在这以前召开（%s）：请核对日期；确实是以前开的，请按通知重新开会",
				s.Called.Long(), law,
			),
		}}
	case held.Before(s.Called.AddDays(s.NoticeDays)):
		return []procedure.Finding{{
			Level: procedure.Warn,
			Code:  "convention.short_notice",
			Field: "held",
			Message: fmt.Sprintf("会议通知是%s发出的，到开会不足 %d 日，只有特殊情况才可以（%s）：请核对日期",
				s.Called.Long(), s.NoticeDays, law),
		}}
	}
	return nil
}
