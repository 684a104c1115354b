package opsapi_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
)

// recordCases appends n cases, numbered after from, without filings or tasks. Concurrent appends share
// their transactions.
func recordCases(w *servertest.World, from, n int) {
	started := procedure.NewEvent(procedure.CaseStarted, w.Now, procedure.SystemEngine, "", procedure.Started{
		Filing: servertest.SampleCase().Filing,
	})
	started.Seq = 1
	storetest.RunConcurrently(w.T, n, func(i int) error {
		_, err := w.Append(w.T.Context(), fmt.Sprintf("XW-PL-2026-%04d", from+i+1), []procedure.Event{started})
		return err
	})
}

func TestABatchHasALimit(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	recordCases(w, 0, opsapi.MaxBatched-1)
	freeze := func(remedy ops.Remedy, stage string) error {
		_, err := w.App.Ops.Freeze(servertest.AsPrincipal(t, w, "operator"), opsapi.BatchOrder{
			Remedy: remedy,
			Cases:  &opsapi.BatchCases{Kind: "admission", Stage: stage},
		})
		return err
	}
	w.OpenTask(servertest.SampleNumber, servertest.SampleTask())
	require.NoError(t, freeze(ops.Reconcile, ""))
	require.ErrorContains(t, freeze(ops.Urge, ""), "每批最多", "one task too many")

	recordCases(w, opsapi.MaxBatched, opsapi.MaxFiltered-opsapi.MaxBatched+1)
	require.ErrorContains(t, freeze(ops.Urge, "review"), "每批最多", "too many to look through")
	p := servertest.RefusedWith(t, w.As("operator").Do(http.MethodPost, "/batches", urgeAll),
		http.StatusUnprocessableEntity, "batch.many")
	require.Contains(t, p.Detail, "1000")
}

// crowded has incidents that hold as many cases as it says.
type crowded struct {
	incidents
	cases int
}

type incidents = opsapi.Incidents

func (c crowded) IncidentCases(
	_ context.Context, _ record.Scope, _, after string, limit int,
) (p record.Page[ops.Affected], _ error) {
	for n := len(after); n < min(c.cases, len(after)+limit); n++ {
		p.Items = append(p.Items, ops.Affected{Number: fmt.Sprint(n)})
	}
	if len(after)+limit < c.cases {
		p.Next = after + strings.Repeat(".", limit)
	}
	return p, nil
}

func TestTheCasesOfAnIncident(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	ctx, stored := servertest.AsPrincipal(t, w, "operator"), w.App.Ops.Incidents
	id := w.Finds(ops.Overdue, ops.Finding{Unit: "XW-CZ", Facts: map[string]string{ops.FactCase: "XW-ZR-2026-099"}})
	freeze := func(id string) (*opsapi.Frozen, error) {
		return w.App.Ops.Freeze(ctx, opsapi.BatchOrder{
			Remedy:    ops.Urge,
			Incidents: &opsapi.BatchIncidents{Kind: ops.Overdue, ID: id},
		})
	}
	f, err := freeze(id)
	require.NoError(t, err)
	require.Equal(t, []ops.Affected{{Number: "XW-ZR-2026-099"}}, f.Cases(), "its row is lost")

	for _, n := range []int{opsapi.MaxRemedied, opsapi.MaxRemedied + 1, opsapi.MaxBatched, opsapi.MaxBatched + 1} {
		w.App.Ops.Incidents = crowded{stored, n}
		_, err = freeze("")
		require.Equal(t, n > opsapi.MaxBatched, err != nil, "a batch of %d: %v", n, err)
		_, err = w.App.Ops.Chosen(ctx, ops.Incident{ID: id}, nil)
		require.Equal(t, n > opsapi.MaxRemedied, err != nil, "a remedy for %d: %v", n, err)
	}

	require.NoError(t, w.Alter(id, func(i *ops.Incident) { i.State = ops.Resolved }))
	_, err = freeze(id)
	require.ErrorContains(t, err, "已解决")
}

func TestABatchTakesTheIncidentsOfOneStage(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Finds(ops.Overdue, ops.Finding{
		Unit:  "XW-CZ",
		Facts: map[string]string{ops.FactCase: "XW-ZR-2026-099", "stage": "consult"},
	})
	freeze := func(stage string) error {
		order := opsapi.BatchOrder{Remedy: ops.Urge, Incidents: &opsapi.BatchIncidents{Kind: ops.Overdue, Stage: stage}}
		_, err := w.App.Ops.Freeze(servertest.AsPrincipal(t, w, "operator"), order)
		return err
	}
	require.NoError(t, freeze("consult"))
	require.ErrorContains(t, freeze("review"), "暂无符合条件的办件")
}

func TestABatchLeavesAloneWhatIsSoundOrHidden(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	_, err := w.App.Ops.Beside(servertest.AsPrincipal(t, w, "operator"), ops.Rewind, "XW-ZR-2026-014")
	require.ErrorContains(t, err, "未发生程序错误")
	_, err = w.App.Ops.Beside(servertest.AsPrincipal(t, w, "street2"), ops.Rewind, "XW-ZR-2026-014")
	require.ErrorContains(t, err, "case.not_found")
}

// overtaken lets a colleague send again just before.
type overtaken struct{ messages }

type messages = opsapi.Deliveries

func (o overtaken) RetryDelivery(ctx context.Context, number, id string, now time.Time) error {
	return errors.Join(o.messages.RetryDelivery(ctx, number, id, now), o.messages.RetryDelivery(ctx, number, id, now))
}

func TestRedeliveredByAColleague(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Stock()
	w.App.Ops.Deliveries = overtaken{w.App.Ops.Deliveries}
	require.ErrorIs(t, w.App.Ops.Redeliver(t.Context(), "XW-ZR-2026-014"), opsapi.ErrDelivered)
	require.Equal(t, 1, w.Number("SELECT count(*) FROM deliveries WHERE state = 'queued'"))
}
