package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestFindingsDoNotQuoteHiddenFields(t *testing.T) {
	var found procedure.Findings
	found.Warn("a", "title", "标题很长")
	found.Warn("b", "offers", "甲公司报价 100 元")
	found.Block("c", "offers.0.price", "甲公司报价 100 元，高于限价")

	masked := maskFindings(found, []string{"offers"})
	require.Len(t, masked, 2)
	require.Equal(t, found[0], masked[0])
	require.True(t, IsBlocking(masked[1]))
	require.NotContains(t, masked[1].Message, "100")
}
