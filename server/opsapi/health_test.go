package opsapi_test

import (
	"context"
	"errors"
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
)

// A lane is judged by who asked lately and by what lies; of workers only process and host are shown.
func TestOpsHealth_Lanes(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	before := func(d time.Duration) time.Time { return w.Now.Add(-d) }

	w.Vitals.OnLanes = func(_ context.Context, queue string) ([]opsapi.Lane, error) {
		if queue == "chores" {
			return []opsapi.Lane{
				{Kind: "workflow"},
				{
					Kind:    "activity",
					Pollers: []opsapi.Poller{{Identity: "8@b@", Seen: before(2 * time.Minute)}},
					Backlog: 2,
					Oldest:  90 * time.Second,
				},
			}, nil
		}
		return []opsapi.Lane{
			{
				Kind: "workflow",
				Pollers: []opsapi.Poller{
					{Identity: "4711@host-1@gongzhi", Seen: before(-time.Second), Build: "f00d"},
					{Identity: "示例-白@电脑", Seen: before(9500 * time.Millisecond)},
					{Identity: "12@host-1@", Seen: before(76 * time.Second)},
				},
				Backlog: 3,
				Oldest:  20 * time.Second,
				Added:   0.5,
				Taken:   0.25,
			},
			{
				Kind:    "activity",
				Pollers: []opsapi.Poller{{Identity: "7@host@", Seen: before(75 * time.Second)}},
				Backlog: 1,
				Oldest:  21 * time.Second,
			},
		}, nil
	}

	v := servertest.Read[opsapi.HealthView](t, w.As("operator").Do(http.MethodGet, "/ops/health", nil))
	secs := func(n int64) *int64 { return &n }
	require.Equal(t, []opsapi.QueueView{
		{
			Name:  "cases",
			Title: "办件",
			Stops: "办件停在原处",
			Lanes: []opsapi.LaneView{
				{
					Kind:    "workflow",
					Title:   "流程",
					State:   "taken",
					Asked:   secs(0),
					Backlog: 3,
					Oldest:  20,
					Added:   0.5,
					Taken:   0.25,
					Workers: []opsapi.WorkerView{{Process: "4711", Host: "host-1", Build: "f00d"}, {Asked: 9}},
				},
				{
					Kind:    "activity",
					Title:   "动作",
					State:   "slow",
					Asked:   secs(75),
					Backlog: 1,
					Oldest:  21,
					Workers: []opsapi.WorkerView{{Process: "7", Host: "host", Asked: 75}},
				},
			},
		},
		{
			Name:  "chores",
			Title: "例行",
			Stops: "提醒不发送",
			Lanes: []opsapi.LaneView{
				{Kind: "workflow", Title: "流程", State: "deserted", Workers: []opsapi.WorkerView{}},
				{
					Kind:    "activity",
					Title:   "动作",
					State:   "deserted",
					Asked:   secs(120),
					Backlog: 2,
					Oldest:  90,
					Workers: []opsapi.WorkerView{},
				},
			},
		},
	}, v.Queues)
}

// Work is stalled if nobody polls or the engine is away, but not if it is idle or slow.
func TestOpsHealth_Stall(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	stallWith := func(lastPoll time.Duration, backlog int64) ops.Kind {
		w.After(opsapi.CheckupKeeps)
		w.Vitals.OnLanes = func(context.Context, string) ([]opsapi.Lane, error) {
			return []opsapi.Lane{{
				Kind:    "workflow",
				Pollers: []opsapi.Poller{{Seen: w.Now.Add(-lastPoll)}},
				Backlog: backlog,
				Oldest:  time.Duration(backlog) * time.Second,
			}}, nil
		}
		return w.App.Ops.Stall(t.Context())
	}

	require.Empty(t, stallWith(time.Minute, 0), "an idle worker polls once a minute")
	require.Empty(t, stallWith(time.Second, 500), "a busy worker")
	require.Equal(t, ops.NoWorker, stallWith(ops.AskedWithin+time.Second, 0))

	stallWithOnly := func(answering string) ops.Kind {
		w.After(opsapi.CheckupKeeps)
		w.Vitals.OnLanes = func(_ context.Context, queue string) ([]opsapi.Lane, error) {
			if queue != answering {
				return nil, errors.New("unavailable")
			}
			return []opsapi.Lane{{Kind: "workflow", Pollers: []opsapi.Poller{{Seen: w.Now}}}}, nil
		}
		return w.App.Ops.Stall(t.Context())
	}
	require.Empty(t, stallWithOnly("cases"), "the engine answers for one queue")
	require.Equal(t, ops.NoEngine, stallWithOnly(""), "the engine answers, but for no queue")

	w.Vitals.OnEngine = func(context.Context) (opsapi.EngineFigures, error) {
		return opsapi.EngineFigures{}, errors.New("refused")
	}
	require.Equal(t, ops.NoEngine, stallWith(ops.AskedWithin+time.Second, 0))
}

// Each part fails alone, in a sentence that shows nothing of the inside; the cause is in the log.
func TestOpsHealth_PartsFailAlone(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("auditor")
	w.App.Ops.SetPartWithin(5 * time.Millisecond)
	w.Vitals.OnEngine = func(ctx context.Context) (opsapi.EngineFigures, error) {
		<-ctx.Done()
		return opsapi.EngineFigures{}, ctx.Err()
	}
	w.Vitals.OnLanes = func(_ context.Context, queue string) ([]opsapi.Lane, error) {
		if queue == "cases" {
			return []opsapi.Lane{{Kind: "workflow"}}, nil
		}
		return nil, procedure.Errorf(procedure.NotFound, "engine.namespace", "引擎里没有命名空间")
	}
	v := servertest.Read[opsapi.HealthView](t, c.Do(http.MethodGet, "/ops/health", nil))
	require.Equal(t, opsapi.EngineView{Error: "流程引擎在 0.005 秒内未响应。"}, v.Engine)
	require.Equal(t, opsapi.DatabaseView{Figures: &opsapi.DatabaseFigures{Kind: "sqlite", Limit: 5}}, v.Database)
	require.Empty(t, v.Queues[0].Error)
	require.Len(t, v.Queues[0].Lanes, 1)
	require.Equal(t, "引擎里没有命名空间。", v.Queues[1].Error)
	require.Empty(t, v.Queues[1].Lanes)

	w.After(opsapi.CheckupKeeps)
	w.App.Ops.SetPartWithin(servertest.Patience)
	w.Vitals.OnEngine = nil
	w.Vitals.OnDatabase = func(context.Context) (opsapi.DatabaseFigures, error) {
		return opsapi.DatabaseFigures{}, errors.New("dial 10.0.0.7: refused")
	}
	v = servertest.Read[opsapi.HealthView](t, c.Do(http.MethodGet, "/ops/health", nil))
	require.Equal(t, opsapi.DatabaseView{Error: "数据库响应异常，原因已写入日志。"}, v.Database)
	require.Equal(t, "1.29.0", v.Engine.Figures.Version)
	require.Contains(t, w.Log.String(), "dial 10.0.0.7: refused")
}

// However many look, the engine is asked once in some seconds; whoever went away takes nobody's answer with him.
func TestOpsHealth_AskedOnce(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("operator")
	asking, answering := make(chan struct{}), make(chan struct{})

	w.Vitals.OnEngine = func(ctx context.Context) (opsapi.EngineFigures, error) {
		close(asking)
		<-answering
		return opsapi.EngineFigures{Version: "first"}, ctx.Err()
	}

	gone, leave := context.WithCancel(t.Context())
	var all sync.WaitGroup
	all.Go(func() { w.App.Ops.Examined(gone) })
	<-asking
	leave()

	for range 5 {
		all.Go(func() {
			if v := w.App.Ops.Examined(t.Context()); v.Engine.Figures == nil || v.Engine.Figures.Version != "first" {
				t.Errorf("%+v", v)
			}
		})
	}

	close(answering)
	all.Wait()
	w.Vitals.OnEngine = nil
	w.After(opsapi.CheckupKeeps - time.Millisecond)
	require.Equal(t, "first",
		servertest.Read[opsapi.HealthView](t, c.Do(http.MethodGet, "/ops/health", nil)).Engine.Figures.Version)
	require.EqualValues(t, 1, w.Vitals.Asked.Load())

	w.After(time.Millisecond)
	require.Equal(t, "1.29.0",
		servertest.Read[opsapi.HealthView](t, c.Do(http.MethodGet, "/ops/health", nil)).Engine.Figures.Version)
	require.EqualValues(t, 2, w.Vitals.Asked.Load())
}
