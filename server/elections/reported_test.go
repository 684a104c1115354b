package elections

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/elections"
	"gongzhi/rules"
)

func TestTheExportCountsRegisteredResidentsOnlyWhereItKnowsThem(t *testing.T) {
	t.Parallel()
	representatives := elections.Base{
		Mode:            rules.ResidentReps,
		Voters:          2,
		Representatives: []string{"甲", "乙"},
	}

	assert.Equal(t, int64(3), registeredCell(representatives, 3))
	assert.Equal(t, "", registeredCell(representatives, 2), "the roll holds only the representatives")
	assert.Equal(t, "", registeredCell(elections.Base{Mode: rules.HouseholdReps, Voters: 300}, 300))
	assert.Equal(t, int64(900), registeredCell(elections.Base{Mode: rules.AllVoters, Voters: 900}, 0))
	assert.Equal(t, "", registeredCell(elections.Base{Mode: rules.AllVoters}, 0), "there is no roll yet")
}
