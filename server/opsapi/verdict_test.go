package opsapi

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/server/module"
)

func wellMachine() HealthView {
	lanes := func() []LaneView {
		return []LaneView{
			{Kind: "workflow", Title: "流程", State: "taken"},
			{Kind: "activity", Title: "动作", State: "taken"},
		}
	}
	return HealthView{
		Queues: []QueueView{
			{Title: "办件", Stops: "办件停在原处", Lanes: lanes()},
			{Title: "例行", Stops: "提醒不发送", Lanes: lanes()},
		},
		Database: DatabaseView{Figures: &DatabaseFigures{}},
		Engine:   EngineView{Figures: &EngineFigures{}},
	}
}

func troubled(part string, level module.Level, text string) Trouble {
	return Trouble{part, module.Condition{Level: level, Text: text}}
}

func TestTroubles(t *testing.T) {
	t.Parallel()
	require.Empty(t, wellMachine().troubles())
	for name, c := range map[string]struct {
		hurt func(*HealthView)
		want []Trouble
	}{
		"nobody takes anything of a queue": {
			func(v *HealthView) {
				v.Queues[0].Lanes = []LaneView{
					{Title: "流程", State: "deserted", Backlog: 2, Oldest: 65},
					{Title: "动作", State: "deserted", Backlog: 1, Oldest: 130},
				}
			},
			[]Trouble{troubled("queues", module.LevelDown, "无流程处理服务接收「办件」的任务，积压 3 项，最长已等待 2 分钟：办件停在原处。")},
		},
		"one kind of work lies, another is taken too slowly": {
			func(v *HealthView) {
				v.Queues[0].Lanes[0].State = "slow"
				v.Queues[0].Lanes[0].Backlog = 9
				v.Queues[0].Lanes[0].Oldest = 21
				v.Queues[0].Lanes[1].State = "deserted"
			},
			[]Trouble{
				troubled("queues", module.LevelDegraded,
					"「办件」的流程任务未得到及时处理，积压 9 项，最长已等待 21 秒：原因可能是流程处理服务数量不足、处理缓慢或刚停止运行。"),
				troubled("queues", module.LevelDown, "无流程处理服务接收「办件」的动作任务：此类事项将暂停流转。"),
			},
		},
		"a queue that is not there": {
			func(v *HealthView) {
				v.Queues[1] = QueueView{Title: "例行", Error: "引擎里没有命名空间。"}
			},
			[]Trouble{troubled("queues", module.LevelDegraded, "引擎里没有命名空间。")},
		},
		"an engine that does not answer is said once": {
			func(v *HealthView) {
				v.Queues[1] = QueueView{Title: "例行", Error: "「例行」队列在 2 秒内未响应。"}
				v.Engine = EngineView{Error: "流程引擎在 2 秒内未响应。"}
			},
			[]Trouble{troubled("engine", module.LevelDown, "流程引擎在 2 秒内未响应。查询不受影响；新提交的操作已保存，恢复后生效；期限数据不会丢失。")},
		},
		"no database": {
			func(v *HealthView) {
				v.Database = DatabaseView{Error: "数据库响应异常，原因已写入日志。"}
			},
			[]Trouble{troubled("database", module.LevelDown, "数据库响应异常，原因已写入日志。")},
		},
	} {
		v := wellMachine()
		c.hurt(&v)
		require.Equal(t, c.want, v.troubles(), name)
	}
}

// The limits themselves are still good.
func TestTroubles_Limits(t *testing.T) {
	t.Parallel()
	late, lost := int64(ops.LateAfter/time.Second), int64(ops.LostAfter/time.Second)
	for name, c := range map[string]struct {
		figures DatabaseFigures
		want    module.Level
	}{
		"commands":              {DatabaseFigures{Lag: late, Pending: 1}, ""},
		"late commands":         {DatabaseFigures{Lag: late + 1, Pending: 1}, module.LevelDegraded},
		"very late commands":    {DatabaseFigures{Lag: lost, Pending: 1}, module.LevelDegraded},
		"lost commands":         {DatabaseFigures{Lag: lost + 1, Pending: 1}, module.LevelDown},
		"messages":              {DatabaseFigures{OutboxLag: late, Outbox: 4}, ""},
		"late messages":         {DatabaseFigures{OutboxLag: late + 1, Outbox: 4}, module.LevelDegraded},
		"an answer":             {DatabaseFigures{TookMS: 1000}, ""},
		"a slow answer":         {DatabaseFigures{TookMS: 1001}, module.LevelDegraded},
		"connections":           {DatabaseFigures{Clients: 89, MaxClients: 100}, ""},
		"nearly no connections": {DatabaseFigures{Clients: 90, MaxClients: 100}, module.LevelDegraded},
	} {
		v := wellMachine()
		v.Database.Figures = &c.figures
		if c.want == "" {
			require.Empty(t, v.troubles(), name)
			continue
		}
		require.Len(t, v.troubles(), 1, name)
		require.Equal(t, c.want, v.troubles()[0].Level, name)
	}
}

func TestRuns_Fresh(t *testing.T) {
	t.Parallel()
	ok := time.Unix(0, 0)
	run := func(title string, last *time.Time) RunView { return RunView{Title: title, LastOK: last} }
	for _, c := range []struct {
		runs []RunView
		lag  time.Duration
		want module.Condition
	}{
		{runs: nil, lag: 0, want: module.Condition{Level: module.LevelDown, Text: "尚未检测"}},
		{
			runs: []RunView{run("超期未办", &ok), run("无人可办", nil)},
			lag:  -time.Second,
			want: module.Condition{Level: module.LevelDown, Text: "「无人可办」的检测从未成功，清单不完整"},
		},
		{
			runs: []RunView{run("超期未办", &ok)},
			lag:  45 * time.Second,
			want: module.Condition{Level: module.LevelNormal, Text: "检测于 45 秒前"},
		},
		{
			runs: []RunView{run("超期未办", &ok)},
			lag:  ops.LateAfter,
			want: module.Condition{Level: module.LevelNormal, Text: "检测于 2 分钟前"},
		},
		{
			runs: []RunView{run("超期未办", &ok)},
			lag:  ops.LateAfter + time.Second,
			want: module.Condition{Level: module.LevelDegraded, Text: "数据滞后 2 分钟"},
		},
		{
			runs: []RunView{run("超期未办", &ok)},
			lag:  ops.LostAfter + time.Second,
			want: module.Condition{Level: module.LevelDown, Text: "数据滞后 5 分钟，当前清单不可作为判断依据"},
		},
	} {
		require.Equal(t, c.want, RunsView{Runs: c.runs, Lag: int64(c.lag / time.Second)}.freshness())
	}
}
