package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestAChoiceIsPassedToALinkedCaseByItsFormerTitle(t *testing.T) {
	t.Parallel()
	child := procedure.Procedure{Schema: []byte(
		`{"properties":{"proposer":{"oneOf":[{"const":"owners_committee","title":"业委会或物管会"}]}}}`,
	)}
	require.JSONEq(t, `"owners_committee"`, string(ToChildValue(child, "proposer", []byte(`"业委会或者物管会"`))))
	require.JSONEq(t, `"不用报送"`, string(ToChildValue(child, "proposer", []byte(`"不用报送"`))))
}
