package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
)

func TestAResidentReadsAPhaseWithoutVariables(t *testing.T) {
	t.Parallel()
	for phase, words := range map[string]string{
		"已批准，每年核实后发放":     "已批准，每年核实后发放。",
		"发放中，每月 {amount}": "已批准，正在执行。",
		"每月发放 {amount}":   "已批准，正在执行。",
	} {
		d := library.Template("allowance")
		d.Line("running").Phase = phase
		require.Equal(t, words, d.DescribeExecution())
	}
}

func TestWithoutMeaningsAResidentReadsNoPhaseAndEveryStep(t *testing.T) {
	t.Parallel()
	d := flow.Definition{
		Order: []flow.Line{
			{Name: "street", Ask: &flow.Stage{Answers: []flow.Answer{{Answer: "longer", Aside: true}}}},
			{Phase: "已批准，列入重点核查"},
		},
	}
	require.Equal(t, "已批准，正在执行。", d.DescribeExecution())
	require.NotNil(t, d.Stage("street"))
	require.False(t, d.IsInternal("street", "longer"))
}

func TestARequestForTimeIsInternal(t *testing.T) {
	t.Parallel()
	d := library.Template("report")
	require.True(t, d.IsInternal("street", "longer"))
	require.True(t, d.IsInternal("extension", procedure.NoAnswer))
	require.True(t, d.IsInternal("extension", procedure.Object))
	require.False(t, d.IsInternal("street", procedure.NoAnswer))
	require.False(t, d.IsInternal("street", "up"))
	require.Equal(t, "（延期审批）", d.DescribeRequest("extension", procedure.Agree))
	require.Empty(t, d.DescribeRequest("street", "up"))
}
