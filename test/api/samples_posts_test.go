package api

import (
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

// hasCashier gives the district a custom post.
func hasCashier(w *servertest.World) {
	require.NoError(w.T, w.ApplyStaffing(w.T.Context(), record.Staffing{
		Custom: []record.CustomPost{{ID: "cashier", Owner: "XW", Title: "出纳"}},
	}))
}

// hasAssistant adds an assistant in the applying department and in the one that holds the task, with a
// filing that waits.
func hasAssistant(w *servertest.World) {
	w.Hires("aide", "示例-蒋拟", "XW-TJ", procedure.Assistant)
	require.NoError(w.T, w.SavePost(w.T.Context(), record.Post{
		ID:   "p-aide2",
		User: "aide",
		Unit: "XW-CZ",
		Role: procedure.Assistant,
		From: "2026-01-01",
	}))

	_, err := w.SavePreparation(w.T.Context(), record.Preparation{
		ID:    "prepared",
		State: record.PreparationWaiting,
		Unit:  "XW-TJ",
		Role:  procedure.DepartmentClerk,
		Kind:  "admission",
		By:    "aide",
		At:    servertest.Monday,
	})
	require.NoError(w.T, err)
}

// hasUnlevelledPost appoints somebody to a custom post that has no level.
func hasUnlevelledPost(w *servertest.World) {
	post := record.CustomPost{ID: "deputy", Owner: "XW", Title: "副主任"}
	rows := post.Appoint(record.Post{ID: "deputy-post", User: "witness", Unit: "0101", From: "2026-01-01"})
	require.NoError(w.T, w.ApplyStaffing(w.T.Context(), record.Staffing{
		Custom: []record.CustomPost{post},
		Posts:  rows,
	}))
}
