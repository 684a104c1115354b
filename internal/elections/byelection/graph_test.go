package byelection

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestNoPartyElectionIsAwaited(t *testing.T) {
	t.Parallel()
	require.Empty(t, Procedure().Graph.StepsOfWait(procedure.WaitChild))
}
