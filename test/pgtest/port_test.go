package pgtest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/pgtest"
)

// Among 1,000 independent draws of 20,000 ports, two are all but certain to be the same.
func TestFreePortNeverRepeats(t *testing.T) {
	given := map[int]bool{}
	for range 1000 {
		port, err := pgtest.FreePort()
		require.NoError(t, err)
		require.False(t, given[port], "port %d was given twice", port)
		given[port] = true
	}
}
