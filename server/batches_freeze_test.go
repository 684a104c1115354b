package server

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/record"
)

func TestABatchHasALimit(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.addCases(mostBatched - len(w.cases))
	freeze := func(remedy ops.Remedy, stage string) error {
		_, err := w.s.freeze(asPrincipal(t, w, "operator"), BatchOrder{Remedy: remedy, Cases: &BatchCases{Kind: "admission", Stage: stage}})
		return err
	}
	second := w.tasks[1]
	second.ID += "0"
	w.tasks = append(w.tasks, second)
	require.NoError(t, freeze(ops.Reconcile, ""))
	require.ErrorContains(t, freeze(ops.Urge, ""), "一批至多", "one task too many")

	w.addCases(mostFiltered)
	w.tasks = w.tasks[:2]
	require.ErrorContains(t, freeze(ops.Urge, second.Stage), "一批至多", "too many to look through")
}

// crowded has incidents that hold as many cases as it says.
type crowded struct {
	incidents
	cases int
}

type incidents = Incidents

func (c crowded) IncidentCases(_ context.Context, _ record.Scope, _, after string, limit int) (p record.Page[ops.Affected], _ error) {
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
	w := newWorld(t)
	ctx, stored := asPrincipal(t, w, "operator"), w.s.Operations.Incidents
	id := w.finds(ops.Overdue, ops.Finding{Unit: "XW-CZ", Facts: map[string]string{ops.FactCase: "XW-ZR-2026-099"}})
	freeze := func(id string) (*frozen, error) {
		return w.s.freeze(ctx, BatchOrder{Remedy: ops.Urge, Incidents: &BatchIncidents{Kind: ops.Overdue, ID: id}})
	}
	f, err := freeze(id)
	require.NoError(t, err)
	require.Equal(t, []ops.Affected{{Number: "XW-ZR-2026-099"}}, f.cases, "its row is lost")

	for _, n := range []int{mostRemedied, mostRemedied + 1, mostBatched, mostBatched + 1} {
		w.s.Operations.Incidents = crowded{stored, n}
		_, err = freeze("")
		require.Equal(t, n > mostBatched, err != nil, "a batch of %d: %v", n, err)
		_, err = w.s.chosen(ctx, ops.Incident{ID: id}, nil)
		require.Equal(t, n > mostRemedied, err != nil, "a remedy for %d: %v", n, err)
	}

	require.NoError(t, w.alter(id, func(i *ops.Incident) { i.State = ops.Resolved }))
	_, err = freeze(id)
	require.ErrorContains(t, err, "已经解决")
}

func TestABatchLeavesAloneWhatIsSoundOrHidden(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	_, err := w.s.beside(asPrincipal(t, w, "operator"), ops.Rewind, "XW-ZR-2026-014")
	require.ErrorContains(t, err, "没有出错")
	_, err = w.s.beside(asPrincipal(t, w, "street2"), ops.Rewind, "XW-ZR-2026-014")
	require.ErrorContains(t, err, "case.not_found")
}

// overtaken lets a colleague send again just before.
type overtaken struct{ messages }

type messages = Messages

func (o overtaken) RetryDelivery(ctx context.Context, number, id string, now time.Time) error {
	return errors.Join(o.messages.RetryDelivery(ctx, number, id, now), o.messages.RetryDelivery(ctx, number, id, now))
}

func TestRedeliveredByAColleague(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.stock()
	w.s.Notifying.Messages = overtaken{w.s.Notifying.Messages}
	require.ErrorIs(t, w.s.redeliver(t.Context(), "XW-ZR-2026-014"), errDelivered)
	require.Equal(t, 1, w.number("SELECT count(*) FROM deliveries WHERE state = 'queued'"))
}
