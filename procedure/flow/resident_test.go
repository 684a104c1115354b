package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestAResidentReadsTheConstantClausesOfAPhase(t *testing.T) {
	t.Parallel()
	for phase, words := range map[string]string{
		"已批准，每年核实后发放":     "已批准，每年核实后发放。",
		"发放中，每月 {amount}": "发放中。",
		"每月发放 {amount}":   "已经批准，正在执行。",
	} {
		d := Definition{Order: []Line{{Phase: phase}}}
		require.Equal(t, words, d.DescribeExecution())
	}
}

func TestARequestForTimeIsInternal(t *testing.T) {
	t.Parallel()
	d := Template("report")
	require.True(t, d.IsInternal("street", "longer"))
	require.True(t, d.IsInternal("extension", procedure.NoAnswer))
	require.True(t, d.IsInternal("extension", procedure.Object))
	require.False(t, d.IsInternal("street", procedure.NoAnswer))
	require.False(t, d.IsInternal("street", "up"))
	require.Equal(t, "（延期审批）", d.DescribeRequest("extension", procedure.Agree))
	require.Empty(t, d.DescribeRequest("street", "up"))
}
