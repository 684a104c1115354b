package opsapi_test

import (
	"context"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/server/module"
	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
)

// The verdict is as bad as the worst that is known, and says everything; that people are late is no
// fault of the machine.
func TestVerdict(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.StockMessages() // one does not arrive
	c := w.As("operator")
	w.Vitals.OnLanes = func(context.Context, string) ([]opsapi.Lane, error) {
		return []opsapi.Lane{{Kind: "workflow", Pollers: []opsapi.Poller{{Identity: "7@host@", Seen: w.Now}}}}, nil
	}
	verdict := func() opsapi.HealthVerdict {
		return servertest.Read[opsapi.HealthView](t, c.Do(http.MethodGet, "/ops/health", nil)).Verdict
	}
	ran(w, ops.Run{Kind: ops.Overdue, Error: "no answer"}, 0)
	require.Equal(t, opsapi.HealthVerdict{
		Level: module.LevelDown,
		Word:  "故障",
		Why:   []string{"「超期未办」的检测从未成功，清单不完整。", "「超期未办」上一次检测出错。", "1 条提醒没有送达，不再重试。"},
	}, verdict())
	ran(w, ops.Run{Kind: ops.Overdue}, 0)
	require.Equal(t, opsapi.HealthVerdict{
		Level: module.LevelDegraded,
		Word:  "降级",
		Why:   []string{"1 条提醒没有送达，不再重试。"},
	}, verdict())

	require.Equal(t, opsapi.HealthVerdict{Level: module.LevelNormal, Word: "正常", Why: []string{}},
		opsapi.Weigh([]module.Condition{{Level: module.LevelNormal, Text: "检测于 5 秒前"}}))
	require.Equal(t,
		opsapi.HealthVerdict{Level: module.LevelDown, Word: "故障", Why: []string{"没有程序在取任务。", "引擎答得慢。"}},
		opsapi.Weigh([]module.Condition{
			{Level: module.LevelDegraded, Text: "引擎答得慢。"},
			{Level: module.LevelDown, Text: "没有程序在取任务。"},
		}),
	)

	require.Empty(t, opsapi.MachineIncidents(ops.Counts{
		Kinds: []ops.KindCount{{Kind: ops.Overdue, Count: 3}, {Kind: ops.Code}},
	}))
	require.Equal(t, []module.Condition{
		{Level: module.LevelDegraded, Text: "程序出错：1 件未解决"},
		{Level: module.LevelDown, Text: "无程序处理：2 件未解决"},
	}, opsapi.MachineIncidents(ops.Counts{
		Kinds: []ops.KindCount{
			{Kind: ops.Code, Title: "程序出错", Count: 1},
			{Kind: ops.NoWorker, Title: "无程序处理", Count: 2},
		},
	}))
}
