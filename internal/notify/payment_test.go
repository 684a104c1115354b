package notify_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestAWarnedPaymentLinksToItsContractOrElseItsCase(t *testing.T) {
	t.Parallel()
	for contract, number := range map[string]string{"": "N", "c1": ""} {
		list := notify.ReportPayment(record.WarnedPayment{Case: "N", Contract: contract}, "", "",
			[]procedure.Holder{{Unit: "街道"}, {Unit: "财政局"}})
		require.Equal(t, "街道 财政局", unitsOf(list))
		require.Equal(t, number, list[0].Case)
		require.Equal(t, contract, list[0].Contract)
	}
}
