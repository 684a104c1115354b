package activities

import (
	"context"
	"time"

	"go.temporal.io/sdk/activity"
)

// Sweeper looks once for work that does not move, and keeps what it finds. An ops.Sweep does.
type Sweeper interface {
	Run(ctx context.Context) error
}

// Seater brings open tasks in line with the posts and parties of today.
type Seater interface {
	Reseat(ctx context.Context) error
}

// Watch holds what the sweeps for incidents need. Its method is the activity.
type Watch struct {
	Sweeper Sweeper
	Seater  Seater // optional
}

// maxReseat is how long a sweep waits for cases to take their changes of seats: the detectors must look also when no case answers.
const maxReseat = 5 * time.Second

// SweepIncidents reseats open tasks, and then lets every detector look once.
func (w *Watch) SweepIncidents(ctx context.Context) error {
	if w.Seater != nil {
		seating, cancel := context.WithTimeout(ctx, maxReseat)
		defer cancel()
		if err := w.Seater.Reseat(seating); err != nil { // the next sweep is the retry
			activity.GetLogger(ctx).Warn("open tasks are not reseated yet", "error", err)
		}
	}
	return w.Sweeper.Run(ctx)
}
