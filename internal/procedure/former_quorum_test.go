package procedure

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAMissedQuorumIsReadFromTheResultOfAnEarlierRelease(t *testing.T) {
	t.Parallel()
	const heads = "参与表决的业主人数／全体业主人数 45.83%（11/24）"
	const area = "参与表决的专有部分面积／全体专有部分面积 60.00%（600.00/1,000.00 平方米）"
	const consent = "同意的业主人数／参与表决的业主人数 73.33%（44/60）"
	const short = "，不足规定的比例。同一方案在2027年3月8日（周一）之后方可再次表决"

	for result, want := range map[string]EndCause{
		heads + short:                NoQuorum,
		area + "；" + consent + short: NoQuorum,
		consent + "；" + area + short: NoQuorum,
		consent + short:              "",
		consent + "；同意的户数／全体户数 50.00%（4/8）" + short: "",
		"社区党组织认为不宜提交表决":                             "",
	} {
		require.Equal(t, want, Outcome{State: Rejected, Result: result}.KnownCause(), result)
	}
	require.Empty(t, Outcome{State: Terminated, Result: heads + short}.KnownCause())
	require.Equal(t, Delisted, Outcome{State: Terminated, Cause: Delisted}.KnownCause())
}
