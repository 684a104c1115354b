package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

func testSettlements(t *testing.T, b storetest.Bundle) {
	ctx, r := t.Context(), b.Reader()
	s := storetest.NewScript(storetest.CaseOwn).Ends(procedure.Terminated)
	storetest.AppendAll(t, b, s)
	c, err := r.Case(ctx, record.Scope{{Everything: true}}, s.Number)
	require.NoError(t, err)
	unsettled := func(unit string) []record.Case {
		found, err := r.UnsettledCases(ctx, []procedure.Kind{c.Kind}, []string{unit})
		require.NoError(t, err)
		return found
	}
	require.Len(t, unsettled(c.Unit), 1)
	require.Empty(t, unsettled("elsewhere"))

	require.NoError(t, b.GiveUpCase(ctx, c.Number))
	require.Empty(t, unsettled(c.Unit))
	require.NoError(t, b.ClearSuspicion(ctx, c.Number))
	require.Len(t, unsettled(c.Unit), 1, "the case has been restored")

	require.NoError(t, b.MarkDebtless(ctx, []record.Case{c}))
	require.Empty(t, unsettled(c.Unit))

	earlier := c
	earlier.ChangedAt = c.ChangedAt.Add(-time.Second)
	require.NoError(t, b.MarkDebtless(ctx, []record.Case{earlier}))
	require.Len(t, unsettled(c.Unit), 1, "the case has had an event since it was examined")

	require.NoError(t, b.AddSettlement(ctx, c, record.Settlement{Note: "P-1"}, nil))
	storetest.Refused(t, b.AddSettlement(ctx, c, record.Settlement{Note: "P-2"}, nil), "settlement.exists")
	settled, err := r.CaseSettlement(ctx, c.Number)
	require.NoError(t, err)
	require.Equal(t, "P-1", settled.Note)
	require.Empty(t, unsettled(c.Unit))

	settled.Dispute = &record.SettlementDispute{Note: "未收到"}
	require.NoError(t, b.DisputeSettlement(ctx, c.Number, *settled))
	storetest.Refused(t, b.DisputeSettlement(ctx, c.Number, *settled), "settlement.open")
	require.Len(t, unsettled(c.Unit), 1)
	require.NoError(t, b.AddSettlement(ctx, c, record.Settlement{Note: "P-2"}, nil))
	require.Empty(t, unsettled(c.Unit))
}
