package elections

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestMismatch(t *testing.T) {
	t.Parallel()
	require.Empty(t, describeMismatch(0, 0))
	require.Contains(t, describeMismatch(699, 700), "相差 1")
	require.Contains(t, describeMismatch(0, 700), "未在平台登记领票")
}
