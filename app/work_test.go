package app

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/server/servertest"
	"gongzhi/store/storetest"
)

// The housekeeping opens the task for a second entry after its pause of an hour, so a demo must not skip it.
func TestHousekeepingIsDueAfterAJumpWithinTheDay(t *testing.T) {
	t.Parallel()
	morning := servertest.Monday.Truncate(time.Hour)
	k := &clock{mapping: procedure.Clock{Since: time.Now(), At: morning, Speed: 1}}
	check := newHousekeepingCheck(storetest.Open(t), k)
	isDue := func() bool {
		due, err := check(t.Context())
		require.NoError(t, err)
		return due
	}
	require.False(t, isDue())
	k.mapping.At = morning.Add(time.Hour)
	require.True(t, isDue())
	require.False(t, isDue())
}
