package polls

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
)

func TestHowToVoteIsToldOnlyWhileItHolds(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 9, 21, 0, 0, 0, 0, time.UTC)
	later := now.Add(time.Hour)
	for name, c := range map[string]struct {
		state         ballot.PollState
		change        func(*PublicPoll)
		takes, awaits bool
	}{
		"open":         {state: ballot.Open, takes: true},
		"past the end": {state: ballot.Open, change: func(p *PublicPoll) { p.Now = later }},
		"paused":       {state: ballot.Open, change: func(p *PublicPoll) { p.Gaps = []GapView{{}} }},
		"announced":    {state: ballot.Preparing, awaits: true},
		"postponed":    {state: ballot.Preparing, change: func(p *PublicPoll) { p.Postponed = "推迟" }},
		"elsewhere":    {state: ballot.Preparing, change: func(p *PublicPoll) { p.platform = "市平台" }},
		"void":         {state: ballot.Void},
	} {
		poll := PublicPoll{PollHead: PollHead{Opens: &now, Closes: &later}, State: c.state, Now: now}
		if c.change != nil {
			c.change(&poll)
		}
		require.Equal(t, c.takes, noticePage{Poll: poll}.TakesBallots(), name)
		require.Equal(t, c.awaits, noticePage{Poll: poll}.AwaitsBallots(), name)
	}

	require.Empty(t, noticePage{Poll: PublicPoll{State: ballot.Final, platform: "市平台"}}.OtherPlatform())
}
