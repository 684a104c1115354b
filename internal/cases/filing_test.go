package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestAFieldIsToldOneRange(t *testing.T) {
	t.Parallel()
	shared, other := procedure.Finding{Code: "form.money_range", Field: "sum"}, procedure.Finding{Code: "form.range", Field: "people"}
	check, err := withRefused(procedure.Check{Findings: []procedure.Finding{{Code: "form.range", Field: "sum"}, other}}, nil, []procedure.Finding{shared})
	require.NoError(t, err)
	require.Equal(t, []procedure.Finding{shared, other}, check.Findings)
}
