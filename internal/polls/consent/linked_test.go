package consent

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestALinkedVoteAsksOnlyForAPlanThatItLacks(t *testing.T) {
	t.Parallel()
	asks := func(f Facts) bool { return f.LinkedStage(Scheme).Options[0].Attachment }
	require.False(t, asks(Facts{LegalKind: UnitLift, Effect: "按楼层分摊"}))
	require.Equal(t, Roll.Does, Facts{LegalKind: UnitLift, Effect: "按楼层分摊"}.LinkedStage(Roll).Does,
		"other stages stay as they are")
	require.True(t, asks(Facts{LegalKind: UnitLift}))
	require.True(t, asks(Facts{LegalKind: Owners278, Effect: "规约生效"}))
}
