package elections

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// storedBallots is a store that only lists ballots.
type storedBallots struct {
	count.Store
	ballots []count.Ballot
}

func (s storedBallots) ElectionBallots(context.Context, string) ([]count.Ballot, error) {
	return s.ballots, nil
}

func TestChairIsAwaitedUnlessTheOnlyDirector(t *testing.T) {
	t.Parallel()
	result := rules.ElectionResult{
		State:  rules.ElectionValid,
		Seated: []rules.Seated{{Name: "许秀英（00012）", Office: rules.Chair}},
	}

	store := storedBallots{ballots: []count.Ballot{{Result: &count.Result{Result: result}}}}
	chair, former := procedure.Person{Name: "许秀英"}, procedure.Person{Name: "赵强"}
	for name, row := range map[string]struct {
		directors []procedure.Person
		want      bool
	}{
		"re-elected":           {[]procedure.Person{chair}, false},
		"vacant":               {nil, true},
		"the former director":  {[]procedure.Person{former}, true},
		"beside the new chair": {[]procedure.Person{former, chair}, true},
	} {
		directors := func(context.Context, string) ([]procedure.Person, error) { return row.directors, nil }
		got, err := (&Counts{Store: store, Directors: directors}).IsChairAwaited(t.Context(), "1", "0101")
		require.NoError(t, err)
		require.Equal(t, row.want, got, name)
	}
}
