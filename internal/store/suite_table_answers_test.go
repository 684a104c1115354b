package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/store/storetest"
)

// testTableAnswers: a unit's answers are its own, and the newest one counts.
func testTableAnswers(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	require.NoError(t, b.SaveTableAnswers(ctx, "XW-01", nil, "示例-白", storetest.Now))
	require.NoError(t,
		b.SaveTableAnswers(ctx, "XW-01", map[string]string{"q1": "all:住宅", "q2": "yes"}, "示例-白", storetest.Now))
	require.NoError(t,
		b.SaveTableAnswers(ctx, "XW-01", map[string]string{"q1": "all:车位"}, "示例-林", storetest.Now.Add(time.Hour)))
	require.NoError(t, b.SaveTableAnswers(ctx, "XW-02", map[string]string{"q1": "no"}, "示例-白", storetest.Now))
	answers, err := b.TableAnswers(ctx, "XW-01")
	require.NoError(t, err)
	require.Equal(t, map[string]string{"q1": "all:车位", "q2": "yes"}, answers)
	answers, err = b.TableAnswers(ctx, "XW-03")
	require.NoError(t, err)
	require.Empty(t, answers)
}
