package clock

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

// TestWaited: in production a wait is what it is; in a demonstration days that were passed over are no wait.
func TestWaited(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 9, 1, 9, 0, 0, 0, time.UTC)
	require.Equal(t, 3*time.Hour, EngineTimeSince(procedure.RealClock(), now, now.Add(-3*time.Hour)))
	require.Zero(t, EngineTimeSince(procedure.RealClock(), now, now.Add(time.Second)), "clocks of machines differ")
	fast := procedure.Clock{Since: now.Add(-time.Hour), At: now.AddDate(0, 1, 0), Speed: 60}
	require.Equal(t, 5*time.Minute, EngineTimeSince(fast, now, fast.Case(now).Add(-5*time.Hour)))
	require.Equal(t, time.Hour, EngineTimeSince(fast, now, fast.At.AddDate(0, 0, -9)),
		"due before the jump, recorded after it")
}
