package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

func TestAChoiceIsPassedToALinkedCaseByItsFormerTitle(t *testing.T) {
	t.Parallel()
	child := procedure.Procedure{Schema: []byte(
		`{"properties":{"proposer":{"oneOf":[{"const":"owners_committee","title":"业委会或物管会"}]}}}`,
	)}
	require.JSONEq(t, `"owners_committee"`, string(flow.ToChildValue(child, "proposer", []byte(`"业委会或者物管会"`))))
	require.JSONEq(t, `"不用报送"`, string(flow.ToChildValue(child, "proposer", []byte(`"不用报送"`))))
}
