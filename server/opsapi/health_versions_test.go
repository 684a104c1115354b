package opsapi

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
)

func TestHealthAfterARollback(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 9, 1, 9, 0, 0, 0, time.UTC)
	versions := record.Versions{Current: "2.0", Idle: map[string]time.Time{"1.0": now}}
	for state, l := range map[string]Lane{
		"deserted": {Versions: versions},
		// 2.0 has just stopped
		"slow": {Versions: versions, Pollers: []Poller{{Seen: now.Add(-time.Minute)}}, Backlog: 1, Oldest: time.Minute},
	} {
		v := l.view(now)
		require.Equal(t, state, v.State)
		found := QueueView{Title: "办件", Lanes: []LaneView{v}}.troubles()
		require.Len(t, found, 1)
		require.Regexp(t, `2\.0.*1\.0.*take-over`, found[0].Text)
		require.NotContains(t, found[0].Text, "数量不足")
	}

	upgraded := Lane{Versions: versions, Pollers: []Poller{{Seen: now}}}.view(now)
	require.Empty(t, QueueView{Lanes: []LaneView{upgraded}}.troubles(),
		"an old worker beside a current one is no trouble")
}
