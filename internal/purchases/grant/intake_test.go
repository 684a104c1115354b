package grant

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/test/findingtest"
)

// twoCommunities reads a street with the official calendar.
type twoCommunities struct{ purchases.Reads }

func (twoCommunities) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

func (twoCommunities) CommunitiesOf(context.Context, string) ([]string, error) {
	return []string{"0101", "0102"}, nil
}

func TestEveryGrantStatesItsAmount(t *testing.T) {
	t.Parallel()
	f := neighbours(t)
	ranked, err := f.rankProposals()
	require.NoError(t, err)
	f.Grants = f.allocateBudget(ranked, 0)
	f.Grants[2].Fen, f.Grants[2].Why = 0, ""
	whole, err := json.Marshal(f)
	require.NoError(t, err)

	check := func(form string) procedure.Findings {
		who := procedure.Filer{Case: "XW-CT-1", Stage: Selection.Name}
		result, err := Intake(twoCommunities{}).Check(t.Context(), []byte(form), who, september(1))
		require.NoError(t, err)
		return result.Findings
	}
	findingtest.Require(t, check(string(whole)))
	findingtest.Require(t, check(strings.Replace(string(whole), `,"fen":0`, "", 1)), "block form.required grants.2.fen")
}
