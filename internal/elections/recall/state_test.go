package recall

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func TestFoldListsTheVotes(t *testing.T) {
	t.Parallel()
	counted := func(on, fields string) procedure.Event {
		e := procedure.NewEvent(procedure.BallotCounted, day(t, on).Start(), procedure.SystemEngine, "",
			procedure.Counted{})
		e.Fields = json.RawMessage(fields)
		return e
	}

	passed, err := json.Marshal(elections.Tally{
		Result: rules.ElectionResult{
			State:   rules.ElectionValid,
			Offices: []rules.OfficeResult{{Office: rules.Recalled, Elected: []string{"甲"}}},
		},
	})
	require.NoError(t, err)
	s, err := Fold([]procedure.Event{counted("2027-03-01", ""), counted("2027-03-08", string(passed))})
	require.NoError(t, err)
	require.Equal(t, []Vote{{On: day(t, "2027-03-08"), State: rules.ElectionValid, Recalled: []string{"甲"}}}, s.Votes)
}
