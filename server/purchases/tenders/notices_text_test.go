package tenders

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPrintedAddressIsWholeOrBlank(t *testing.T) {
	t.Parallel()
	const text = "供应商网页 /gys/cg/CG-1"
	require.Equal(t, "供应商网页 https://cg.example/gys/cg/CG-1",
		(&Service{PublicURL: "https://cg.example/"}).PrintedText(text))
	require.Equal(t, "供应商网页 ＿＿＿＿＿＿＿＿/gys/cg/CG-1", new(Service).PrintedText(text))
}
