package consent

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

func TestOnlyADecisionUnderArticle278SaysThatTheProjectMayStart(t *testing.T) {
	t.Parallel()
	owners := Facts{LegalKind: UnitLift, Rule: rules.ConsentRule{Art278: true}}
	require.Contains(t, owners.DescribeApproval(), "可以启动")
	for _, kind := range []string{Resident, UnitLift} {
		require.Contains(t, Facts{LegalKind: kind}.DescribeApproval(), "开工前须另行")
	}
}
