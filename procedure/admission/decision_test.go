package admission

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestAStruckDemandWithAnUnchangedTextIsWarnedOf(t *testing.T) {
	t.Parallel()
	reviewed := Form{Content: "入户摸排，每月考核排名", Demands: Demands{Ledger: true, Appraisal: true}}
	require.Empty(t, checkRemovedDemands(reviewed, reviewed))

	decided := reviewed
	decided.Demands.Appraisal = false
	findings := checkRemovedDemands(decided, reviewed)
	require.Len(t, findings, 1)
	require.Equal(t, procedure.Warn, findings[0].Level)
	require.Contains(t, findings[0].Message, "已去掉考核排名，")

	decided.Content = "入户摸排"
	require.Empty(t, checkRemovedDemands(decided, reviewed))
}
