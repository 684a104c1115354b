package ballot

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/slicex"
)

// TestDrawReachesEveryBallot: half of the calls go to the ballots of the last day, and any other can be drawn too.
func TestDrawReachesEveryBallot(t *testing.T) {
	t.Parallel()
	closes := time.Date(2026, 11, 17, 0, 0, 0, 0, time.UTC)
	lastDay := closes.Add(-24 * time.Hour)
	random := rand.New(rand.NewPCG(1, 2))
	everDrawn := map[string]bool{}
	for range 200 {
		ballots := make([]WebBallot, 46)
		for i := range ballots {
			ballots[i] = WebBallot{Voter: fmt.Sprintf("%04d", i+1), At: lastDay.Add(-time.Second)}
			if i >= 31 {
				ballots[i].At = lastDay
			}
		}

		check := NewSpotCheck(ballots, nil, closes, random)
		require.Equal(t, WebFigures{Web: 46, LastDay: 15}, check.WebFigures)
		require.GreaterOrEqual(t, slicex.Count(check.Calls, func(c Call) bool { return c.CastAt.Equal(lastDay) }), 5)

		drawn := map[string]bool{}
		for _, c := range check.Calls {
			drawn[c.Voter], everDrawn[c.Voter] = true, true
		}
		require.Len(t, drawn, MaxCalls)
	}
	require.Len(t, everDrawn, 46)
}
