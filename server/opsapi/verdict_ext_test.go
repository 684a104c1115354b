package opsapi_test

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure/wording"
	"gongzhi/server/module"
	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
)

// The verdict is as bad as the worst that is known, and says everything; that people are late is no
// fault of the machine.
func TestVerdict(t *testing.T) {
	t.Parallel()
	w, verdict := newWellWorld(t)
	w.StockMessages() // one does not arrive, which counts only as an incident
	ran(w, ops.Run{Kind: ops.Overdue, Error: "no answer"}, 0)
	require.Equal(t, opsapi.HealthVerdict{
		Level: module.LevelDown,
		Word:  "故障",
		Why:   []string{"「超期未办」的检测从未成功，清单不完整。", "「超期未办」上一次检测出错。"},
	}, verdict())
	ran(w, ops.Run{Kind: ops.Overdue}, 0)
	require.Equal(t, module.LevelNormal, verdict().Level)

	require.Equal(t, opsapi.HealthVerdict{Level: module.LevelNormal, Word: "正常", Why: []string{}},
		opsapi.Weigh([]module.Condition{{Level: module.LevelNormal, Text: "检测于 5 秒前"}}))
	require.Equal(t,
		opsapi.HealthVerdict{Level: module.LevelDown, Word: "故障", Why: []string{"无流程处理服务接收任务。", "引擎答得慢。"}},
		opsapi.Weigh([]module.Condition{
			{Level: module.LevelDegraded, Text: "引擎答得慢。"},
			{Level: module.LevelDown, Text: "无流程处理服务接收任务。"},
		}),
	)
}

// newWellWorld returns a world whose components are well, with a function that reads its verdict.
func newWellWorld(t *testing.T) (*servertest.World, func() opsapi.HealthVerdict) {
	w := servertest.New(t)
	c := w.As("operator")
	w.Vitals.OnLanes = func(context.Context, string) ([]opsapi.Lane, error) {
		return []opsapi.Lane{{Kind: "workflow", Pollers: []opsapi.Poller{{Identity: "7@host@", Seen: w.Now}}}}, nil
	}
	return w, func() opsapi.HealthVerdict {
		return servertest.Read[opsapi.HealthView](t, c.Do(http.MethodGet, "/ops/health", nil)).Verdict
	}
}

// setIncidents makes the findings the only unresolved incidents of their kind.
func setIncidents(w *servertest.World, kind ops.Kind, found ...ops.Finding) {
	run := ops.Run{Kind: kind, At: w.Now}
	merge := func(known []ops.Incident) []ops.Change {
		changes := ops.Merge(kind, known, found, w.Now)
		for i := range changes {
			if !changes[i].Found { // without waiting for the cause to stay away
				changes[i].Incident.State = ops.Resolved
				changes[i].Incident.Ended = &w.Now
			}
		}
		return changes
	}
	require.NoError(w.T, w.Fold(w.T.Context(), kind, w.Now, run, merge))
}

func TestEachKindDegradesHealthAsRegisteredUntilItIsResolved(t *testing.T) {
	t.Parallel()
	w, verdict := newWellWorld(t)
	finding := ops.Finding{Cause: "one", Since: w.Now.Add(-time.Hour), Sentence: wording.Sentence{Text: "坏了。"}}

	for _, kind := range ops.Kinds() {
		setIncidents(w, kind, finding)
		got := verdict()
		switch {
		case kind == ops.NoWorker || kind == ops.NoEngine:
			require.Equal(t, module.LevelDown, got.Level, kind)
			require.Equal(t, []string{kind.Title() + "：1 件未解决。"}, got.Why)
		case kind.ConcernsSystem():
			require.Equal(t, []string{"坏了。"}, got.Why, kind)
		default:
			require.Equal(t, kind.NeedsEngine(), got.Level == module.LevelDegraded, kind)
		}

		setIncidents(w, kind)
		require.Equal(t, module.LevelNormal, verdict().Level, kind)
	}
}

func TestWhatThePageFindsIsReportedAndSaidOnce(t *testing.T) {
	t.Parallel()
	w, verdict := newWellWorld(t)
	require.Empty(t, w.App.Ops.ComponentTroubles(t.Context()))

	w.App.Ops.Storage = storage{files: errors.New("refused"), backup: opsapi.BackupFigures{Failed: true}}
	w.Vitals.OnDatabase = func(context.Context) (opsapi.DatabaseFigures, error) {
		return opsapi.DatabaseFigures{TookMS: 5000}, nil
	}
	held := func(context.Context) ([]module.Condition, error) {
		return []module.Condition{{Level: module.LevelDown, Text: "已停止收票"}}, nil
	}
	w.App.Ops.Checks = []module.Check{{What: "表决", Run: held}}
	w.After(opsapi.CheckupKeeps)

	troubles := w.App.Ops.ComponentTroubles(t.Context())
	require.Equal(t, []string{"database", "files", "表决"}, slices.Sorted(maps.Keys(troubles)), "backups have a detector")
	require.Equal(t, module.Condition{Level: module.LevelDown, Text: "已停止收票。"}, troubles["表决"])

	setIncidents(w, ops.Component, ops.Finding{Cause: "files"}, ops.Finding{Cause: "表决"})
	setIncidents(w, ops.Storage, ops.Finding{Cause: "backup.failed"})
	require.Len(t, verdict().Why, 4)
}

func TestALagIsNoIncidentWhileAnotherExplainsIt(t *testing.T) {
	t.Parallel()
	w, _ := newWellWorld(t)
	w.Vitals.OnDatabase = func(context.Context) (opsapi.DatabaseFigures, error) {
		return opsapi.DatabaseFigures{Lag: 3600, OutboxLag: 3600}, nil
	}
	w.After(opsapi.CheckupKeeps)

	for _, kind := range []ops.Kind{ops.Code, ops.Disagree, ops.Background} {
		setIncidents(w, kind, ops.Finding{Cause: "one", Since: w.Now.Add(-time.Hour)})
		trouble := w.App.Ops.ComponentTroubles(t.Context())["database"].Text
		require.NotContains(t, trouble, "数据滞后", kind)
		require.Equal(t, kind == ops.Background, trouble == "", "%s: only background work holds up messages", kind)

		setIncidents(w, kind)
		require.Contains(t, w.App.Ops.ComponentTroubles(t.Context()), "database", kind)
	}
}
