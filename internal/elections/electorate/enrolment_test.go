package electorate_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/electorate"
)

// listed is a roll that was brought.
type listed struct {
	electorate.Reader
	voters []electorate.Elector
}

func (l listed) RollVoters(
	_ context.Context, _ string, _ electorate.Filter, after string, _ int,
) ([]electorate.Elector, error) {
	if after != "" {
		return nil, nil
	}
	return l.voters, nil
}

// TestRepresented: a correction adds no second representative of a household, unless the first one leaves with it.
func TestRepresented(t *testing.T) {
	roll := listed{voters: []electorate.Elector{{No: "00001", Name: "示例-陈一", Home: "3-1-201"}}}
	same := electorate.Elector{Name: "示例-林二", Home: "3号楼1单元201室"}
	other := electorate.Elector{Name: "示例-周三", Home: "3-1-202"}
	require.ErrorContains(t,
		electorate.CheckHouseholds(t.Context(), roll, "x", nil, []electorate.Elector{same}), "已由示例-陈一代表")
	require.NoError(t,
		electorate.CheckHouseholds(t.Context(), roll, "x", []string{"00001"}, []electorate.Elector{same}))
	require.NoError(t, electorate.CheckHouseholds(t.Context(), roll, "x", nil, []electorate.Elector{other}))
	require.Error(t, electorate.CheckHouseholds(t.Context(), roll, "x", nil, []electorate.Elector{other, other}))
}
