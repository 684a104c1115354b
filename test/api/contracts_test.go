package api

import (
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/features/purchases/contracts"
	"gongzhi/procedure"
	"gongzhi/server/servertest"
	"gongzhi/store/storetest"
)

// stockContract puts the contract of the samples into the world.
func stockContract(w *servertest.World) {
	w.T.Helper()
	l, err := contracts.LoadLimits()
	require.NoError(w.T, err)
	terms := storetest.AContract("HT-1")
	_, err = w.WriteContract(w.T.Context(), "c1", contracts.Entry{Key: "k1", By: procedure.Actor{User: "street", Name: "示例-周六"}, At: w.Now, Agreed: &terms}, l, calendar.DateOf(w.Now))
	require.NoError(w.T, err)
}
