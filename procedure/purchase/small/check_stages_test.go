package small

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPayment_KeepsFourDigitsOfTheAccount(t *testing.T) {
	t.Parallel()
	k := checker{form: Form{Account: "6222 0000 0012 34（示例银行）"}, derived: map[string]any{}}
	k.checkPaymentDayAndVoucher()
	require.Equal(t, "1234", k.derived["account"])
}
