package api

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/elections/electorate"
	"gongzhi/server/servertest"
)

// appealed is one to whose roll somebody objects.
func appealed(t *testing.T) *servertest.World {
	t.Helper()
	w := electionstest.Enrolled(t)
	_, err := electionstest.Store(w).AddRollObjection(t.Context(), electionstest.ElectionNumber, electorate.Appeal{
		ID:   "o1",
		Who:  "示例-吴四",
		Text: "漏了我",
		At:   servertest.Monday,
		Due:  "2026-09-10",
	})
	require.NoError(t, err)
	return w
}
