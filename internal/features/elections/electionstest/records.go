package electionstest

import (
	"context"
	"testing"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/server/servertest"
)

// WithHistory is Electing with an intake that can read the election's event log.
func WithHistory(t *testing.T) *servertest.Stored {
	t.Helper()
	w := Electing(t)
	w.App.Cases.Intakes[election.Kind] = election.Intake(storedHistory{world: w})
	return w
}

// storedHistory lets an intake read events and the calendar, and nothing else.
type storedHistory struct {
	procedure.Reads
	world *servertest.Stored
}

func (h storedHistory) Events(ctx context.Context, number string, after int64, limit int) ([]procedure.Event, error) {
	return h.world.Store.Events(ctx, number, after, limit)
}

func (h storedHistory) Calendar(ctx context.Context, version string) (*calendar.Calendar, error) {
	return h.world.App.Reader.Calendar(ctx, version)
}
