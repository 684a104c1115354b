package events

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
)

var noon = time.Date(2026, 9, 21, 12, 0, 0, 0, time.UTC)

// Whatever a receiver answers, only 2xx delivers, and nothing waits longer than a day.
func FuzzJudge(f *testing.F) {
	f.Add(200, "", uint8(0))
	f.Add(410, "18446744073709551615", uint8(3))
	f.Add(503, "Mon, 21 Sep 2026 13:00:00 GMT", uint8(9))
	f.Fuzz(func(t *testing.T, status int, header string, failures uint8) {
		a := attempt{push: record.Push{Failures: int(failures)}, status: status, retryAfter: header}
		o := a.outcome(retries.Judge(a.retryHistory(), checkStatus(status), noon))
		require.Equal(t, status >= 200 && status < 300, o.State == record.PushDelivered)
		require.False(t, o.Due.After(noon.Add(24*time.Hour)) || o.NotBefore.After(noon.Add(24*time.Hour)))
		require.False(t, o.State == record.PushPending && o.Due.Before(noon))
	})
}

func TestRetriesAreSpreadAndAnOverloadedReceiverGetsAPause(t *testing.T) {
	t.Parallel()
	fail := func(id string, status int) record.PushOutcome {
		a := attempt{push: record.Push{ID: id, Failures: 1}, status: status}
		return a.outcome(retries.Judge(a.retryHistory(), checkStatus(status), noon))
	}
	one, other := fail("one", 500), fail("other", 429)
	require.NotEqual(t, one.Due, other.Due)
	require.WithinRange(t, one.Due, noon.Add(270*time.Second), noon.Add(5*time.Minute))
	require.Equal(t, []time.Time{{}, noon.Add(time.Minute)}, []time.Time{one.NotBefore, other.NotBefore})
}
