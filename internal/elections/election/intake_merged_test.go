package election

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// afterMerge is a street in which 0101 has taken over 0102, whose election is running.
type afterMerge struct{ elections.Reads }

func (afterMerge) Holders(context.Context, procedure.HolderQuery) ([]procedure.Holder, error) {
	return []procedure.Holder{{Unit: "XW-01"}}, nil
}

func (afterMerge) Running(context.Context, string, procedure.Kind) ([]procedure.Filed, error) {
	return []procedure.Filed{{Number: "XW-XJ-1", Form: []byte(`{"community":"0102"}`)}}, nil
}

func (afterMerge) MergedInto(_ context.Context, unit string) ([]string, error) {
	return map[string][]string{"0101": {"0102"}}[unit], nil
}

func TestTheElectionOfAMergedCommunityEndsFirst(t *testing.T) {
	t.Parallel()
	for community, want := range map[string]int{"0101": 1, "0103": 0} {
		found, err := newIntake(afterMerge{}).checkCommunity(t.Context(), Form{Community: community},
			procedure.Filer{Actor: procedure.Actor{Unit: "XW-01"}}, calendar.Date{})
		require.NoError(t, err)
		require.Len(t, found, want, community)
	}
}
