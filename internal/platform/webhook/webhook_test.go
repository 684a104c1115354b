package webhook

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestRetryAfter(t *testing.T) {
	t.Parallel()
	noon := time.Date(2026, 9, 21, 12, 0, 0, 0, time.UTC)
	for header, want := range map[string]time.Duration{
		"":                              0,
		"soon":                          0,
		"-5":                            0,
		"120":                           2 * time.Minute,
		"9999999999999":                 maxPause,
		"Mon, 21 Sep 2026 13:00:00 GMT": time.Hour,
		"Mon, 21 Sep 2026 11:00:00 GMT": 0,
		"Tue, 21 Sep 2027 12:00:00 GMT": maxPause,
	} {
		require.Equal(t, want, RetryAfter(header, noon), header)
	}
}
