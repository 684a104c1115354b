package api

import (
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

// hasEnteredResult stores a result that waits for the holder of the open task in stock.
func hasEnteredResult(w *servertest.World) {
	_, err := w.SavePreparation(w.T.Context(), record.Preparation{
		ID:    "entered",
		State: record.PreparationWaiting,
		Unit:  "XW-CZ",
		Role:  procedure.AdmissionMember,
		Kind:  "admission",
		Case:  "XW-ZR-2026-014",
		Task:  "XW-ZR-2026-014.7",
		By:    "office",
		At:    servertest.Monday,
		Sheet: &record.PreparationSheet{Office: procedure.Holder{Unit: "XW-SG", Role: procedure.AdmissionOffice}},
	})
	require.NoError(w.T, err)
}
