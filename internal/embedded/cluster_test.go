package embedded

import (
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/server/common/dynamicconfig"
)

// TestAClusterIsToldTheSame: what the file for a cluster sets is set alike here.
func TestAClusterIsToldTheSame(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("../../deploy/temporal/dynamicconfig.yaml")
	require.NoError(t, err)
	file := dynamicconfig.LoadYamlFile(text)
	require.NoError(t, file.Err())
	require.NotEmpty(t, file.Map)
	own := Options{}.dynamicValues()
	for key, values := range file.Map {
		require.Len(t, values, 1, key)
		require.Contains(t, own, key)
		require.Equal(t, fmt.Sprint(own[key]), fmt.Sprint(values[0].Value), key)
	}
}
