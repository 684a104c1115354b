package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

func TestTheStreetIsToldTheSizeOfTheSample(t *testing.T) {
	t.Parallel()
	var p ballot.Poll
	var b hook.Brief
	addSample(p, &b)
	require.Empty(t, b.Findings)

	p.SpotCheck = &ballot.SpotCheck{
		WebFigures: ballot.WebFigures{Web: 18},
		Calls:      []ballot.Call{{Answer: ballot.CallVoted}, {Answer: ballot.CallDenied}, {}},
	}
	addSample(p, &b)
	require.Equal(t, procedure.Warn, b.Findings[0].Level)
	require.Equal(t, "计入的网上票共 18 张。系统随机抽取 3 名网上投票人，监票人已询问 2 名，其中 1 名否认曾投票。",
		b.Findings[0].Message)
}
