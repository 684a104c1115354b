package record

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSearched(t *testing.T) {
	t.Parallel()
	require.Equal(t, "xw-zr-2026-0001 (扫码)", NormalizeForSearch("ＸＷ－ＺＲ－２０２６－０００１　（扫码）"))
	require.Equal(t, NormalizeForSearch("APP 下载率：95%"), NormalizeForSearch("ａｐｐ　下载率:９５％"))
}
