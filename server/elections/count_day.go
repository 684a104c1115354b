package elections

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/record"
)

// findDayOfCount returns the day on which the count of the task t was made, however late its sheets are typed: the last
// day of the poll (art. 19). It is zero for a recount that has begun after that day.
func (s *Service) findDayOfCount(ctx context.Context, t record.Task) (calendar.Date, error) {
	ballots, err := s.Counting.ElectionBallots(ctx, t.Case)
	if err != nil || len(ballots) == 0 {
		return calendar.Date{}, err
	}

	ballot := ballots[len(ballots)-1]
	isRecount := ballot.Round > 0
	if isRecount && calendar.DateOf(t.OpenedAt).After(ballot.LastDay()) {
		return calendar.Date{}, nil
	}
	return ballot.LastDay(), nil
}
