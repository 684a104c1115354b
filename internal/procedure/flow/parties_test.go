package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func TestAComplaintExcludesItsCommunity(t *testing.T) {
	t.Parallel()
	p, err := flow.Publish(library.Template("report").Text(), "XW", "xw-report", 1)
	require.NoError(t, err)
	gridWorker := procedure.Person{User: "grid", Units: []string{"0101"}}

	recused := func(topic, stage string) bool {
		parties, err := p.Intake(flowtest.SampleDistrict{}).
			Parties(t.Context(), []byte(`{"topic":"`+topic+`","community":"0101"}`))
		require.NoError(t, err)
		s, _ := p.Procedure.Stage(stage)
		return procedure.NewRecusal(procedure.ResidentOf("XW"), false, s.Excludes, parties).
			Reason(gridWorker, "XW-01") != ""
	}
	for _, stage := range []string{"dispatch", "sign", "handle", "callback"} {
		require.True(t, recused("投诉单位或工作人员", stage), stage)
		require.False(t, recused("垃圾、卫生", stage), stage)
	}
}
