package election

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/procedure"
)

func TestAnElectionWaitsForThePartysOnlyIfThereIsOneAndTheRuleSaysSo(t *testing.T) {
	t.Parallel()
	waits, party := map[string]int64{OrderFigure: OrderWaits}, &procedure.Parent{After: "DW-1"}
	assert.True(t, followsPartyElection(procedure.Filing{Parent: party, Figures: waits}))
	assert.False(t, followsPartyElection(procedure.Filing{Parent: party}))
	assert.False(t, followsPartyElection(procedure.Filing{Parent: &procedure.Parent{}, Figures: waits}))
	assert.False(t, followsPartyElection(procedure.Filing{Figures: waits}))
}
