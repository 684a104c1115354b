package cases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestEndingChildrenAreAnnounced(t *testing.T) {
	t.Parallel()
	opened := func(number string, ends bool) procedure.Event {
		return procedure.NewEvent(procedure.ChildOpened, time.Unix(1, 0), procedure.SystemEngine, "",
			procedure.Child{Name: "报账", Case: number, Ends: ends})
	}
	actions := []ActionView{{Action: procedure.ActWithdraw}, {Action: procedure.ActCopy}}

	children := []record.Case{
		{Number: "A", State: procedure.Executing},
		{Number: "B", State: procedure.Executing},
		{Number: "C", State: procedure.Completed},
	}

	(&Service{Catalog: func() []procedure.Procedure { return nil }}).addEndingChildrenToHints(actions, children,
		[]procedure.Event{opened("A", true), opened("B", false), opened("C", true)})
	require.Equal(t, "子办件报账（A）随之终止。", actions[0].Next)
	require.Empty(t, actions[1].Next)
}
