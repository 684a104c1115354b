package api

import (
	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

// hasCashier gives the district a custom post.
func hasCashier(w *servertest.World) {
	require.NoError(w.T, w.Staff(w.T.Context(), record.Staffing{Custom: []record.CustomPost{{ID: "cashier", Owner: "XW", Title: "出纳"}}}))
}
