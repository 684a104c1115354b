package feedback

import (
	"context"
	"time"
)

const sweepEvery = time.Minute

// Sweep erases feedback that was closed over KeepDays ago. Several servers may run it at once.
func (s *Service) Sweep(ctx context.Context) error {
	if s.KeepDays <= 0 {
		return nil
	}
	now := s.Clock.Now()
	return s.Store.EraseFeedback(ctx, now.AddDate(0, 0, -s.KeepDays), now)
}
