package opsapi_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/ops"
	"gongzhi/internal/slicex"
	"gongzhi/server/servertest"
)

func TestConfirmationsAreOnTheDesksOfThoseWhoMayGiveThem(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.StockOps()

	reset := ops.Proposal{
		ID:    "r2",
		Area:  "/YT/XW/",
		By:    "admin",
		Post:  "p-admin",
		At:    w.Now,
		State: ops.Pending,
		Order: []byte(`{"user":"operator"}`),
	}
	require.NoError(t, w.Propose(t.Context(), reset))

	for login, want := range map[string][]string{
		"operator":  {"proposal/r1"},
		"inspector": {"batch/b1", "proposal/r1"},
		"auditor":   {"proposal/r2"},
		"admin":     nil,
		"clerk":     nil,
	} {
		require.ElementsMatch(t, want,
			slicex.Map(w.DutiesOf(login), func(d awaited.DutyView) string { return d.ID }), login)
	}
}
