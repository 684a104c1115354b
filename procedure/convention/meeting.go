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
				"会议通知于%s发出，会议不得在此之前召开（%s）。请核对日期；确已提前召开的，请按通知重新召开",
				s.Called.Long(), law,
			),
		}}
	case held.Before(s.Called.AddDays(s.NoticeDays)):
		return []procedure.Finding{{
			Level: procedure.Warn,
			Code:  "convention.short_notice",
			Field: "held",
			Message: fmt.Sprintf("会议通知于%s发出，距会议召开不足 %d 日，仅限特殊情况（%s）。请核对日期",
				s.Called.Long(), s.NoticeDays, law),
		}}
	}
	return nil
}
