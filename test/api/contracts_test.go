package api

import (
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/features/purchases/contracts"
	"gongzhi/features/purchases/purchasestest"
	"gongzhi/procedure"
	"gongzhi/rules"
	"gongzhi/server/servertest"
)

// stockContract puts the contract of the samples into the world.
func stockContract(w *servertest.World) {
	w.T.Helper()
	l, err := contracts.LoadLimits(rules.District{})
	require.NoError(w.T, err)
	terms := purchasestest.AContract("HT-1")
	_, err = purchasestest.Store(w).WriteContract(w.T.Context(), "c1", contracts.Entry{
		Key:    "k1",
		By:     procedure.Actor{User: "street", Name: "示例-周六"},
		At:     w.Now,
		Agreed: &terms,
	}, l, calendar.DateOf(w.Now))
	require.NoError(w.T, err)
}
