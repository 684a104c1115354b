package caseforms

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
)

func TestACorrectedReceiptKeepsTheDayOfTheRefusal(t *testing.T) {
	t.Parallel()
	refused := time.Date(2026, time.March, 30, 9, 0, 0, 0, time.UTC)
	var c document.Case
	c.Events = []procedure.Event{
		{Seq: 2, Type: procedure.ReceiptIssued, At: refused},
		{Seq: 8, Type: procedure.CaseCorrected},
		{Seq: 9, Type: procedure.ReceiptIssued, At: refused.AddDate(0, 2, 0)},
	}
	listed := listReceipts(c, "")
	require.Len(t, listed, 1)
	require.Equal(t, "9", listed[0].ID)
	require.Equal(t, refused, listed[0].At)
}
