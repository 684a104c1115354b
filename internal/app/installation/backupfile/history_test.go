package backupfile

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestHistoryIgnoresTimesInTheFuture(t *testing.T) {
	t.Parallel()
	now, wrong := time.Now(), time.Now().AddDate(1, 0, 0)
	read := func(good, failed time.Time) History {
		times := map[string]time.Time{GoodSetting: good, FailedSetting: failed}
		h, err := ReadHistory(t.Context(), func(_ context.Context, name string) (string, bool, error) {
			return times[name].Format(time.RFC3339Nano), true, nil
		})
		require.NoError(t, err)
		return h
	}

	require.False(t, read(now, wrong).HasFailedSince())
	require.True(t, read(wrong, now).HasFailedSince())
	require.False(t, read(wrong, time.Time{}).IsOverdue(now, time.Hour))
	require.True(t, read(wrong, time.Time{}).IsMisdated(time.Hour))
	require.False(t, read(wrong, time.Time{}).IsMisdated(0))
	require.False(t, read(now, wrong).IsMisdated(time.Hour))
	require.True(t, read(time.Time{}, wrong).IsOverdue(now, time.Hour))
}
