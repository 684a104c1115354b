package api

import (
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/rules"
	"gongzhi/server/servertest"
)

// stockContract puts the contract of the samples into the world.
func stockContract(w *servertest.World) {
	w.T.Helper()
	enterInContract(w, "k1", contracts.Entry{Agreed: new(purchasestest.AContract("HT-1"))})
}

// stockReturnedPayment adds that contract with a payment, whose return the entry 3 reports.
func stockReturnedPayment(w *servertest.World) {
	w.T.Helper()
	stockContract(w)
	today := calendar.DateOf(w.Now)
	payment := contracts.Payment{Milestone: 1, Fen: 100, Day: today, Voucher: "P1"}
	enterInContract(w, "k2", contracts.Entry{Payment: &payment, AlreadyPaid: true})

	slip := servertest.Attachment("bank", "street")
	w.Uploaded(slip)
	w.Blobs[slip.SHA256] = []byte("回单")
	returned := contracts.BankReturn{Seq: 2, Day: today, Why: "户名不符", Slip: slip.ID}
	enterInContract(w, "k3", contracts.Entry{BankReturn: &returned})
}

func enterInContract(w *servertest.World, key string, e contracts.Entry) {
	w.T.Helper()
	l, err := contracts.LoadLimits(rules.District{})
	require.NoError(w.T, err)

	e.Key, e.At = key, w.Now
	e.By = procedure.Actor{User: "street", Name: "示例-周六"}
	_, err = purchasestest.Store(w).WriteContract(w.T.Context(), "c1", e, l, calendar.DateOf(w.Now))
	require.NoError(w.T, err)
}
