package storetest

import (
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"gongzhi/store"
)

// Through returns the migrations up to and including a number.
func Through(t *testing.T, last string) fs.FS {
	t.Helper()
	some := fstest.MapFS{}
	names, err := fs.Glob(store.Schema(), "*.sql")
	require.NoError(t, err)
	for _, name := range names {
		if name[:4] <= last {
			text, err := fs.ReadFile(store.Schema(), name)
			require.NoError(t, err)
			some[name] = &fstest.MapFile{Data: text}
		}
	}
	require.Contains(t, strings.Join(names, " "), last+"_")
	return some
}
