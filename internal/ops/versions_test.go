package ops

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
)

func TestAWorkerOfAnotherVersionIsNamed(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 9, 1, 9, 0, 0, 0, time.UTC)
	q := record.Queue{
		Title: "办件",
		Versions: record.Versions{
			Current: "2.0",
			Idle:    map[string]time.Time{"1.0": now, "": now, "0.9": now.Add(-time.Hour)},
		},
	}

	found, err := Deserted{
		Engine: func() time.Time { return now },
		Queues: func(context.Context) ([]record.Queue, error) { return []record.Queue{q}, nil },
	}.Detect(t.Context(), now)
	require.NoError(t, err)
	require.Len(t, found, 1)
	require.Contains(t, fmt.Sprint(found[0].Sentence), "工作只交给「2.0」的办理程序，正在运行的「1.0」、「不带版本」的领不到")
	require.Contains(t, fmt.Sprint(found[0].Sentence), "take-over")
	require.Empty(t, DescribeIdleVersions(q.Versions, now.Add(time.Hour)), "they have stopped")
}
