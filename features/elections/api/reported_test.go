package api

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/procedure/election/electing"
	"gongzhi/rules"
)

func TestTheExportCountsRegisteredResidentsOnlyWhereItKnowsThem(t *testing.T) {
	t.Parallel()
	representatives := electing.Base{
		Mode:            rules.ResidentReps,
		Voters:          2,
		Representatives: []string{"甲", "乙"},
	}

	assert.Equal(t, int64(3), registeredCell(representatives, 3))
	assert.Equal(t, "", registeredCell(representatives, 2), "the roll holds only the representatives")
	assert.Equal(t, "", registeredCell(electing.Base{Mode: rules.HouseholdReps, Voters: 300}, 300))
	assert.Equal(t, int64(900), registeredCell(electing.Base{Mode: rules.AllVoters, Voters: 900}, 0))
	assert.Equal(t, "", registeredCell(electing.Base{Mode: rules.AllVoters}, 0), "there is no roll yet")
}
