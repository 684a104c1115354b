package feedback

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gongzhi/internal/notify"
)

const (
	sweepEvery  = time.Minute
	remindEvery = 7 * 24 * time.Hour
)

// Sweep sends weekly reminders of unanswered feedback, and erases feedback closed over KeepDays ago. Several servers may run it at once.
func (s *Service) Sweep(ctx context.Context) error {
	now := s.Clock.Now()
	err := s.remind(ctx, now)
	if s.KeepDays > 0 {
		err = errors.Join(err, s.Store.EraseFeedback(ctx, now.AddDate(0, 0, -s.KeepDays), now))
	}
	return err
}

// remind notifies all current readers, also the city's, of waiting feedback whose last notification is older than remindEvery.
func (s *Service) remind(ctx context.Context, now time.Time) error {
	due, err := s.Store.FeedbackNotifiedBefore(ctx, now.Add(-remindEvery))
	if err != nil || len(due) == 0 {
		return err
	}
	r, err := s.loadRoster(ctx)
	if err != nil {
		return err
	}
	for _, f := range due {
		if readers := r.readers(f); len(readers) > 0 {
			m := notify.Message{Source: fmt.Sprintf("feedback.%s.%d", f.ID, now.Sub(f.At)/remindEvery), Kind: notify.Feedback, At: now, Title: f.ID,
				Remark: fmt.Sprintf("已经等了 %d 天", daysBetween(f.At, now))}
			err = errors.Join(err, s.Store.RemindOfFeedback(ctx, f.ID, now, addressToHolders(m, readers)))
		}
	}
	return err
}
