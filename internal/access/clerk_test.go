package access

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
)

func TestCoverDays(t *testing.T) {
	t.Parallel()
	first := record.Post{From: "2026-01-01", To: "2026-09-10"}
	covers := func(posts ...record.Post) bool { return CoverDays(posts, "2026-09-01", "2026-09-21") }

	require.True(t, covers(record.Post{From: "2026-09-01", To: "2026-09-21"}))
	require.True(t, covers(first, record.Post{From: "2026-09-11"}), "a change of post within the unit")
	require.False(t, covers(first))
	require.False(t, covers(first, record.Post{From: "2026-09-12"}), "a return after a gap")
	require.False(t, covers(record.Post{From: "2026-09-02"}))
}
