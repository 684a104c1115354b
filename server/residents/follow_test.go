package residents

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

func TestASilenceIsToldAsThatOfWhoeverCouldAnswer(t *testing.T) {
	t.Parallel()
	require.Equal(
		t,
		"到期未收到您的答复",
		describeSilence([]procedure.Option{{Answer: "appeal", Resident: "不服，申请复查"}}, "东湖街道", flow.SilenceEffect{}),
	)
	require.Equal(
		t,
		"东湖街道到期未答复，已转下一环节",
		describeSilence([]procedure.Option{{Answer: procedure.Agree}}, "东湖街道", flow.SilenceEffect{GoesOn: true}),
	)
	require.Equal(t, "东湖街道到期未答复", describeSilence(nil, "东湖街道", flow.SilenceEffect{Ends: true}))
}
