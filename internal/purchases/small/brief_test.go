package small

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

func TestTheApproverGetsTheAssessmentAsFindings(t *testing.T) {
	t.Parallel()
	form := []byte(`{"assessment": "属于第二档。\n请注意：选定的报价比最低报价高 300.00 元。"}`)
	b, err := brief(t.Context(), hook.Briefing{Stage: Approval.Name, Form: form})
	require.NoError(t, err)
	said := slicex.Map(b.Findings, func(f procedure.Finding) string { return string(f.Level) + " " + f.Message })
	require.Equal(t, []string{"ok 属于第二档", "warn 选定的报价比最低报价高 300.00 元"}, said)
	require.NotContains(t, Approval.Shows, "assessment")
}
