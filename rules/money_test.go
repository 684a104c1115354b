package rules

import (
	"encoding/json"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestReadYuan(t *testing.T) {
	t.Parallel()
	raw, err := os.ReadFile("testdata/money.json")
	require.NoError(t, err)
	var sums struct {
		Read    map[string]int64
		Refused []string
	}
	require.NoError(t, json.Unmarshal(raw, &sums))
	require.NotEmpty(t, sums.Read)
	for typed, want := range sums.Read {
		fen, err := ReadYuan(typed)
		require.NoError(t, err, typed)
		require.Equal(t, want, fen, typed)
	}
	for _, typed := range sums.Refused {
		_, err := ReadYuan(typed)
		require.Error(t, err, typed)
	}
}
