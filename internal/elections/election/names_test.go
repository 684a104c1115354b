package election

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/blocks"
	"gongzhi/rules"
)

func TestResultHasARowForEachOffice(t *testing.T) {
	t.Parallel()
	r := rules.ElectionResult{
		State: rules.ElectionValid,
		Next:  rules.NextSecond,
		Offices: []rules.OfficeResult{
			{Office: rules.Chair, Seats: 1, Elected: []string{"甲"}, Settled: true},
			{Office: rules.Member, Seats: 3, Elected: []string{"乙", "丙"}, Open: 1, Settled: true},
		},
	}
	want := blocks.Join(blocks.Pair("主任应选 1 人", "甲当选"), blocks.Pair("委员应选 3 人", "乙、丙当选，缺 1 人"), blocks.Text("缺额另行选举。"))
	require.Equal(t, want, outcomeBody(r))
	r.State = rules.ElectionVoid
	require.Equal(t, blocks.Text(r.String()), outcomeBody(r))
}
