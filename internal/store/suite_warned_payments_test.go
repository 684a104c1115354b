package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/storetest"
)

// testWarnedPayments: a payment with a doubt is listed once, for those who see its case, also after a rebuild.
func testWarnedPayments(t *testing.T, b storetest.Bundle) {
	const warned, sound = "ZR-2026-000001", "ZR-2026-000002"
	storetest.SaveTree(t, b)
	for _, number := range []string{warned, sound} {
		s, task := storetest.NewScript(number).SetDay(time.September, 11, 12), number+".pay"
		command := newAnswer("of-"+number, number, storetest.Officer, "")
		command.Warnings = []procedure.Finding{{Level: procedure.Warn, Doubt: number == warned, Message: "收款人不同"}}

		s.Add(procedure.TaskOpened, procedure.SystemEngine, "", procedure.Opened{
			Task:    task,
			Stage:   "pay",
			Round:   1,
			Holder:  storetest.StreetA,
			Options: []procedure.Option{{Answer: procedure.Paid}},
		})

		s.Add(procedure.TaskAnswered, storetest.Officer, command.ID, procedure.Answered{
			Task:   task,
			Stage:  "pay",
			Round:  1,
			Answer: procedure.Paid,
		})

		storetest.Submit(t, b, command)
		for range 2 {
			_, err := b.Append(t.Context(), number, s.Events)
			require.NoError(t, err)
		}
	}
	_, err := b.Rebuild(t.Context())
	require.NoError(t, err)

	list := func(s record.Scope, f record.CaseFilter) []string {
		f.Altered.How, f.Limit = record.AlteredPayment, 10
		payments, err := b.Reader().WarnedPayments(t.Context(), s, f)
		require.NoError(t, err)
		page, err := b.Reader().Cases(t.Context(), s, f)
		require.NoError(t, err)
		require.Len(t, page.Items, len(payments))
		counts, err := b.Reader().CountAlteredCases(t.Context(), s, f, f.Altered.How)
		require.NoError(t, err)
		n := counts[f.Altered.How]
		require.Len(t, payments, n)
		return slicex.Map(payments, func(p record.WarnedPayment) string { return p.Case + p.Reason })
	}
	require.Equal(t, []string{warned + "收款人不同"}, list(storetest.Everything, record.CaseFilter{Area: "XW-01"}))
	require.Empty(t, list(storetest.Scopes()["other street"].Scope, record.CaseFilter{}))
	for _, f := range []record.CaseFilter{
		{Area: "XW-02"},
		{Kind: "consent"},
		{Altered: record.AlterationFilter{From: inSeptember(12)}},
	} {
		require.Empty(t, list(storetest.Everything, f))
	}
	byCase, err := b.Reader().WarnedPaymentsOf(t.Context(), []string{warned, sound})
	require.NoError(t, err)
	require.Len(t, byCase, 1)
}
