package electionstest

import (
	"testing"

	"gongzhi/procedure/election"
	"gongzhi/server/servertest"
	"gongzhi/store"
)

// WithHistory is Electing with an intake that can read the election's event log.
func WithHistory(t *testing.T) *servertest.World {
	t.Helper()
	w := Electing(t)
	w.App.Cases.Intakes[election.Kind] = election.Intake(storedHistory{Reader: w.Core.Reader()})
	return w
}

// storedHistory lets an intake read what the core store has, such as events and the calendar, and nothing else.
type storedHistory struct {
	*store.Reader
	otherReads
}
